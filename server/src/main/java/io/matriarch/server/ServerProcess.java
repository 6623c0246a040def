package io.matriarch.server;

import io.matriarch.server.config.ConfigException;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.rehearsal.ElectionWarmUp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/** Runs a server as a process: loads a zoo.cfg and serves until the server stops or the JVM shuts down. */
public final class ServerProcess {
    private static final Logger LOG = LoggerFactory.getLogger(ServerProcess.class);
    private static final int EXIT_INVALID = 2;

    /** The environment variable that names a file to create once the server accepts connections. Start scripts wait for that file. */
    private static final String STARTED_FILE = "MATRIARCH_STARTED";

    private ServerProcess() {}

    /**
     * Runs a server until it stops. A JVM shutdown stops it cleanly.
     *
     * @return the exit code for the process (SURFACE-1.1)
     */
    public static int run(Path zooCfg) {
        MatriarchServer server;
        try {
            ServerConfig config = ServerConfig.load(zooCfg);
            MDC.put(LogKeys.SERVER_ID, config.self().toString());
            server = MatriarchServer.start(config);
        } catch (ConfigException e) {
            MatriarchServer.logBuild();
            e.problems().forEach(problem -> LOG.error("{}", problem));
            int count = e.problems().size();
            LOG.error(
                    "cannot start with {}: {}",
                    zooCfg,
                    count == 1 ? "see the line above" : count + " problems, see above");
            return e.exitCode();
        } catch (ServerStartException e) {
            LOG.error("cannot start: {}", e.getMessage());
            return e.exitCode();
        }
        closeWithProcess(server);
        createStartedFile(System.getenv(STARTED_FILE));
        if (!server.config().isStandalone()) {
            ElectionWarmUp.begin();
        }
        return server.awaitHalt().exitCode();
    }

    private static void createStartedFile(@Nullable String file) {
        if (file == null) {
            return;
        }
        try {
            Files.write(Path.of(file), new byte[0]);
        } catch (IOException e) {
            LOG.warn("the server is running, but cannot create the file named by {}: {}", STARTED_FILE, e.toString());
        }
    }

    private static void closeWithProcess(MatriarchServer server) {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(server::close, "matriarch-shutdown"));
        } catch (IllegalStateException e) {
            LOG.debug("shutdown requested during startup", e);
            server.close();
        }
    }

    /** Runs a server. The only argument is the path of zoo.cfg. */
    public static void main(String[] arguments) {
        if (arguments.length != 1) {
            System.err.println("usage: ServerProcess <zoo.cfg>");
            System.exit(EXIT_INVALID);
        }
        System.exit(run(Path.of(arguments[0])));
    }
}
