package io.matriarch.cli.witness;

import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.http.LocalUsers;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.supervisor.witness.WitnessService;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code matriarch witness}: runs a {@link WitnessService}. */
@Command(
        name = "witness",
        mixinStandardHelpOptions = true,
        description = {
            "Close the sessions of local processes as soon as they die, so that failover does not wait for the"
                    + " session timeout.%n",
            "A candidate registers its session id and password (its last will) through the socket of this service."
                    + " When the candidate is killed, the kernel closes its connection to the socket, and the witness"
                    + " closes its session on the servers. A paused or partitioned candidate keeps its connection and"
                    + " its session. When the witness stops, it discards all last wills.%n",
            "Exit status: 143 after SIGTERM, 2 for invalid arguments or if the socket cannot be opened."
        },
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch witness",
            "      for all candidates on this host",
            "  matriarch witness --socket /shared/witness.sock",
            "      as a sidecar of a container with MATRIARCH_WITNESS=/shared/witness.sock",
            "  matriarch witness --servers zk1:2281 --client-configuration client.properties",
            "      for servers that require TLS or authentication",
        })
public final class WitnessCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(
            names = "--socket",
            paramLabel = "PATH",
            defaultValue = "/run/matriarch/witness.sock",
            description = "Path of the Unix socket. Default: /run/matriarch/witness.sock, which candidates also use"
                    + " by default.")
    private Path path;

    @Option(
            names = "--allow-user",
            paramLabel = "USER",
            description =
                    "Also serve this user, by name or numeric ID. Repeatable. With credentials, the witness serves only"
                            + " its own user and root.")
    private List<String> allowedUsers = new ArrayList<>();

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions(
            "Close all sessions on these servers. Required with credentials. Default: the servers that each candidate names.");

    @Override
    public Integer call() throws InterruptedException {
        ClientAccess access = access();
        String obstacle = access.loginObstacle();
        if (obstacle != null) {
            throw new ParameterException(spec.commandLine(), obstacle);
        }
        try (WitnessService service = start(access)) {
            say("listening at " + path);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> close(service)));
            new CountDownLatch(1).await();
            return ExitCode.OK;
        } catch (IOException | UnsupportedOperationException e) {
            throw new ParameterException(spec.commandLine(), "cannot listen at " + path + ": " + reason(e));
        }
    }

    private WitnessService start(ClientAccess access) throws IOException {
        try {
            LocalUsers users = LocalUsers.of(access, allowedUsers);
            return WitnessService.start(path, access, connection.addresses(), users, this::say);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()));
        }
    }

    private ClientAccess access() {
        try {
            return connection.client().access();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()));
        }
    }

    private static String reason(Exception e) {
        return e.getMessage() == null ? e.toString() : e.getMessage();
    }

    private static void close(WitnessService service) {
        try {
            service.close();
        } catch (IOException e) {
            // The next witness detects the stale socket file and replaces it.
        }
    }

    private void say(String what) {
        spec.commandLine().getErr().println("matriarch witness: " + what);
    }
}
