package io.matriarch.cli.sidecar;

import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.TlsMismatchException;
import io.matriarch.admin.http.LocalUsers;
import io.matriarch.candidate.internal.znode.ProcessIdentity;
import io.matriarch.cli.contact.AclOption;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.cli.metrics.MetricsOption;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.supervisor.SessionSettings;
import io.matriarch.supervisor.sidecar.Sidecar;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code matriarch sidecar}: serves elections and locks to the services of one host or pod. */
@Command(
        name = "sidecar",
        mixinStandardHelpOptions = true,
        description = {
            "Serve elections and locks to local services in any language.%n",
            "A service is a candidate while its request to /election?path=PATH or /lock?path=PATH is open. It receives"
                    + " a JSON line for each change and renewal, with a fencing token and the end of its lease on its own"
                    + " clock. Closing the connection resigns. A lease that was reported is never cut short, however"
                    + " this process ends. See docs/guide/other-languages.md.%n",
            "Exit status: 143 after SIGTERM; 2 for invalid arguments."
        },
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch sidecar --servers zk1:2181,zk2:2181",
            "  matriarch sidecar --servers zk1:2181 --listen /run/billing/sidecar.sock",
            "  curl -N 'http://127.0.0.1:2190/election?path=/billing'",
            "%nPermissions:",
            "New znodes get --acl, and existing znodes keep their ACLs. To restrict an election, create"
                    + " its path first, and grant the sidecar or elect cdr on it. Without the DELETE permission, a"
                    + " closed stream blocks its election until the sidecar stops; the sidecar logs that. Also grant"
                    + " w, which lets matriarch leader show since when the leader leads. Requests from web pages are"
                    + " rejected.",
            "%nDiagnostics:",
            "The sidecar logs each change of leader in the elections of its services, and the reason when"
                    + " one of them stops leading or loses a lock. jps and jstat see this process only with"
                    + " JVMFLAGS=-XX:+UsePerfData.",
            "%nThe protocol is in docs/reference/http.md.",
        })
public final class SidecarCommand implements Callable<Integer> {
    private static final long MIN_TIMEOUT_MILLIS = 1000;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ConnectionOptions connection =
            new ConnectionOptions("A /CHROOT may follow. Required unless a context names the servers.");

    @Option(
            names = "--listen",
            paramLabel = "ADDRESS",
            description = "A loopback HOST:PORT, or the path of a Unix socket. Default: 127.0.0.1:2190.")
    private String listen = "127.0.0.1:2190";

    @Option(
            names = "--allow-user",
            paramLabel = "USER",
            description =
                    "Also serve this user, by name or numeric ID. Repeatable. With credentials, the sidecar serves only"
                            + " its own user and root on a TCP port.")
    private List<String> allowedUsers = new ArrayList<>();

    @Option(
            names = "--session-timeout",
            paramLabel = "TIME",
            defaultValue = "10s",
            converter = TimeSpan.class,
            description = "Other hosts take over if this sidecar is unreachable for this long. A lease lasts half as"
                    + " long. Default: 10s.")
    private long sessionTimeoutMillis;

    @Option(
            names = "--max-connections",
            paramLabel = "N",
            description = "Reject requests beyond this many open ones. Default: 1000.")
    private int maxConnections = 1000;

    @Option(
            names = "--rejoin-after-data-loss",
            description = "Rejoin elections after the servers have lost their data, although fencing tokens then start"
                    + " again. Default: report the loss and stay out.")
    private boolean mayRejoin;

    @Option(
            names = "--name",
            paramLabel = "SERVICE",
            description =
                    "The name that matriarch leader and the console show for its candidates. Default: this sidecar's PID.")
    private @Nullable String name;

    @Mixin
    private MetricsOption metrics = new MetricsOption();

    @Mixin
    private AclOption acl = new AclOption();

    @Override
    public Integer call() throws InterruptedException {
        String servers = connection.connectString();
        if (servers == null) {
            // With a default, each host could elect its own leader on its own server.
            throw usageError("The servers are missing: add --servers HOST:PORT or --context NAME. To use the server on"
                    + " this host, as 0.3.0 did, add --servers " + ConnectionOptions.LOCAL + ".");
        }
        if (maxConnections < 1) {
            throw usageError("Invalid --max-connections " + maxConnections + ": expected 1 or more.");
        }
        try {
            Optional.ofNullable(name).ifPresent(ProcessIdentity::setCurrentService);
        } catch (IllegalArgumentException e) {
            throw usageError("Invalid --name '" + name + "': " + e.getMessage() + ".");
        }
        if (sessionTimeoutMillis < MIN_TIMEOUT_MILLIS) {
            throw usageError("--session-timeout is too short: it must be 1s or more");
        }
        Sidecar sidecar = start(servers);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            say("stopping when the leases of all services have ended");
            sidecar.close();
        }));
        say("listening on " + sidecar.address());
        new CountDownLatch(1).await();
        return ExitCode.OK;
    }

    private Sidecar start(String servers) {
        SocketAddress address = address();
        try {
            ClientAccess access = connection.client().access();
            LocalUsers users = users(address, access);
            SessionSettings session = new SessionSettings(
                    access, acl.entries(connection.context()), Duration.ofMillis(sessionTimeoutMillis), mayRejoin);
            return new Sidecar(
                    new Sidecar.Settings(servers, session, address, users, maxConnections, metrics.address()),
                    this::say);
        } catch (IllegalArgumentException e) {
            throw usageError(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw usageError("cannot listen on " + listen + ": " + e.getMessage());
        }
    }

    private LocalUsers users(SocketAddress address, ClientAccess access) {
        LocalUsers users = LocalUsers.of(access, allowedUsers);
        boolean isTcp = address instanceof InetSocketAddress;
        if (!isTcp && !allowedUsers.isEmpty()) {
            throw usageError(
                    "--allow-user needs a TCP port. To use " + listen + ", a user must be in the group of that file.");
        } else if (isTcp && users.isRestricted() && !LocalUsers.canIdentifyOverTcp()) {
            throw usageError(
                    "This system cannot identify the callers of " + listen + ", so every local user could use the"
                            + " sidecar's credentials. Give --listen the path of a Unix socket.");
        }
        return users;
    }

    private SocketAddress address() {
        int colon = listen.lastIndexOf(':');
        try {
            if (listen.contains("/")) {
                return UnixDomainSocketAddress.of(listen);
            }
            InetSocketAddress inet = new InetSocketAddress(
                    colon <= 0 ? "127.0.0.1" : listen.substring(0, colon),
                    Integer.parseInt(listen.substring(colon + 1)));
            if (!inet.isUnresolved() && inet.getAddress().isLoopbackAddress()) {
                return inet;
            }
        } catch (IllegalArgumentException e) {
            // Reported below.
        }
        throw usageError("Invalid --listen '" + listen + "': expected a loopback HOST:PORT, or a socket path with a /."
                + " A service must run on the same host, because its lease depends on the same clock.");
    }

    private ParameterException usageError(String what) {
        return new ParameterException(spec.commandLine(), what);
    }

    private void say(String what) {
        spec.commandLine().getErr().println("matriarch sidecar: " + TlsMismatchException.withAdvice(what));
    }
}
