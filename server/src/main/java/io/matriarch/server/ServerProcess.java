package io.matriarch.server;

import io.matriarch.server.config.ConfigException;
import io.matriarch.server.config.Excerpt;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.host.StopReason;
import io.matriarch.server.rehearsal.ElectionWarmUp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/** Runs a server as a process: loads a zoo.cfg and serves until the server stops or the JVM shuts down. */
public final class ServerProcess {
    private static final Logger LOG = LoggerFactory.getLogger(ServerProcess.class);

    /** The environment variable that names a file to create once the server accepts connections. Start scripts wait for that file. */
    private static final String STARTED_FILE = "MATRIARCH_STARTED";

    private static final Duration MAX_WARM_UP_DELAY = Duration.ofMinutes(1);

    private ServerProcess() {}

    /**
     * Runs a server until it stops. A JVM shutdown stops it cleanly. After a failure, the last line of the log gives the cause.
     *
     * @return the exit code for the process (SURFACE-1.1)
     */
    public static int run(Path zooCfg) {
        try {
            HaltReason reason = serve(zooCfg);
            // The host has logged the cause too, because a failed disk can block the shutdown.
            return reason.isClean() ? reason.exitCode() : fail("stopped", reason.exitCode(), reason.text());
        } catch (ConfigException e) {
            MatriarchServer.logBuild();
            List<String> problems = e.problems();
            if (problems.size() == 1) {
                return fail("cannot start", e.exitCode(), problems.get(0));
            }
            Excerpt.ofMessages(problems).forEach(problem -> LOG.error("{}", problem));
            return fail(
                    "cannot start",
                    e.exitCode(),
                    problems.size() + " problems, see above; the first is " + problems.get(0));
        } catch (ServerStartException e) {
            return fail("cannot start", e.exitCode(), String.valueOf(e.getMessage()));
        } catch (RuntimeException | Error e) {
            LOG.error("unexpected failure", e);
            return fail("cannot start", StopReason.EXIT_UNEXPECTED, e + "; the stack trace is above");
        }
    }

    private static HaltReason serve(Path zooCfg) {
        ServerConfig config = ServerConfig.load(zooCfg);
        MDC.put(LogKeys.SERVER_ID, config.self().toString());
        MatriarchServer server = MatriarchServer.start(config);
        closeWithProcess(server);
        createStartedFile(System.getenv(STARTED_FILE));
        if (!config.isStandalone()) {
            warmUpAfterJoining(server);
        }
        return server.awaitHalt();
    }

    /** The warm-up would otherwise take CPU time from the transfer of a large tree. */
    private static void warmUpAfterJoining(MatriarchServer server) {
        try {
            server.awaitServing(MAX_WARM_UP_DELAY);
            ElectionWarmUp.begin();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static int fail(String outcome, int exitCode, String cause) {
        LOG.error("{} (exit code {}): {}", outcome, exitCode, cause);
        return exitCode;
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
            System.exit(StopReason.EXIT_INVALID);
        }
        System.exit(run(Path.of(arguments[0])));
    }
}
