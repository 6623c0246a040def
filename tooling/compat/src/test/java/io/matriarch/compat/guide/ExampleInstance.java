package io.matriarch.compat.guide;

import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.proxy.ClientProxy;
import java.nio.file.Path;
import java.util.function.BiFunction;

/** One host of the service, with its own paths to the server and to the database. Each of its processes has a new name. */
final class ExampleInstance implements AutoCloseable {
    final ClientProxy toServer;
    final ClientProxy toDatabase;

    private final String host;
    private final Path directory;
    private final ProcessCommand command;
    private int starts;
    private ChildProcess process;

    /** The function receives the connect string and the database's port. */
    ExampleInstance(
            String host,
            Path directory,
            int serverPort,
            int databasePort,
            BiFunction<String, Integer, ProcessCommand> commands) {
        this.host = host;
        this.directory = directory;
        toServer = ClientProxy.raw(serverPort);
        toDatabase = ClientProxy.raw(databasePort);
        command = commands.apply(toServer.connectString(), toDatabase.port()).in(directory);
    }

    String name() {
        return host + starts;
    }

    ChildProcess process() {
        return process;
    }

    boolean isRunning() {
        return process != null && process.isAlive();
    }

    void start() {
        starts++;
        process = command.env("SOAK_INSTANCE", name())
                .outputTo(directory.resolve(name() + ".log"))
                .start();
    }

    @Override
    public void close() {
        if (process != null) {
            process.close();
        }
        toServer.close();
        toDatabase.close();
    }
}
