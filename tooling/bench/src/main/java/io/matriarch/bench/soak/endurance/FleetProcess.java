package io.matriarch.bench.soak.endurance;

import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts and instructs the {@link LibraryFleet}. It uses the library and the logging of the tarball's jar. */
final class FleetProcess implements AutoCloseable {
    private final Path home;
    private final Events events;
    private final ChildProcess process;

    /** @param home a new directory for the process's log and its temporary files */
    FleetProcess(Deployment deployment, Path home, Events events) throws IOException {
        this.home = home;
        this.events = events;
        Files.createDirectories(home.resolve("logs"));
        String classPath = Stream.concat(
                        Stream.of(deployment.jar().toString()),
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1)))
                .map(entry -> new File(entry).getAbsolutePath())
                .collect(Collectors.joining(File.pathSeparator));
        process = ProcessCommand.java(
                        classPath, LibraryFleet.class.getName(), List.of("-Xmx256m", "-Djava.io.tmpdir=" + home))
                .arguments(
                        deployment.connectString(), deployment.appCredentials().toString())
                .in(home)
                .errorsTo(home.resolve("logs/fleet.log"))
                .start();
    }

    Path home() {
        return home;
    }

    long pid() {
        return process.pid();
    }

    /** Starts one use of each recipe. {@link #awaitRound} must follow. */
    void startRound() throws IOException {
        send(LibraryFleet.ROUND);
    }

    void awaitRound() throws IOException {
        receive();
        events.count(Events.Kind.FLEET_ROUNDS);
    }

    void endCycle(int cycle) throws IOException {
        send(LibraryFleet.END_CYCLE + " " + cycle);
        receive();
        events.count(Events.Kind.XID_WRAPS);
    }

    List<String> series() throws IOException {
        send(LibraryFleet.SERIES);
        return List.of(receive().split("\t", -1));
    }

    private void send(String command) throws IOException {
        process.input().append(command).append('\n').flush();
    }

    private String receive() throws IOException {
        Checks.await("the fleet responds; see fleet.log", () -> process.reader().ready() || !process.isAlive());
        String response = process.reader().readLine();
        if (response == null) {
            throw new IOException("the fleet has failed; see fleet.log");
        }
        return response;
    }

    @Override
    public void close() {
        process.close();
    }
}
