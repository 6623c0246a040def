package io.matriarch.server.admin;

import io.matriarch.core.tree.DataTree;
import io.matriarch.server.client.ConsoleTickets;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.http.BlockingWork;
import io.matriarch.server.http.HttpAnswer;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.server.tls.MemberCertificates;
import io.matriarch.wire.election.HostPort;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Opens the web console on its first request, and rejects unprotected remote access. Thread-safe.
 *
 * <p>The console uses only the certificate and credentials of each request. Its sessions connect from the server's address, so it also
 * rejects a remote caller who would gain access from that address. The rules are in docs/reference/console.md.
 */
final class ConsolePage {
    static final String PATH = "/console";

    static final String LOOPBACK = "127.0.0.1";

    private final AdminSettings settings;
    private final @Nullable MemberCertificates members;
    private volatile AdminPage.@Nullable Open page;
    private @Nullable CompletableFuture<ConsoleBackend> backend;

    ConsolePage(AdminSettings settings, @Nullable MemberCertificates members) {
        this.members = members;
        this.settings = settings;
    }

    static boolean isAt(String path) {
        return path.equals(PATH) || path.startsWith(PATH + "/");
    }

    CompletableFuture<HttpAnswer> answer(HttpRequest request, @Nullable AskedServer server) {
        if (!settings.console().isEnabled()) {
            return done(HttpAnswer.text(
                    404, "the console is disabled; set console.enabled=true in zoo.cfg to enable it\n"));
        } else if (server == null) {
            return done(HttpAnswer.text(503, "this server is starting\n"));
        }
        AdminCaller caller = AdminCaller.at(server.config(), server, request).withAddress();
        boolean hasPassword = settings.console().password() != null;
        if (!caller.isLocal() && !hasPassword && !request.isTls()) {
            return forbidden(
                    "the console accepts plaintext requests only from localhost; set console.passwordPath or use TLS");
        } else if (!AdminCaller.isEnforced(server.config())) {
            return forward(request, server);
        }
        QuorumTls tls = settings.tls();
        // Where every client needs a certificate, that of a server or a backup is no substitute.
        boolean hasCertificate = !request.identities().isEmpty()
                || (tls != null
                        && tls.clientAuth() == QuorumTls.ClientAuth.NEED
                        && server.config().clientAddress().isPresent());
        if (!hasPassword && !hasCertificate && !caller.canConnect()) {
            return forbidden(
                    "the client ports do not accept anonymous clients from this address, so neither does the console; set"
                            + " console.passwordPath, or use HTTPS with admin.needClientAuth=true and a client's certificate");
        } else if (caller.isLocal()) {
            return forward(request, server);
        }
        return CompletableFuture.supplyAsync(() -> sessionAddresses(server.config()), BlockingWork.THREADS)
                .thenCompose(addresses -> Command.ask(server, now -> whyNotRemote(caller, addresses, now)))
                .thenCompose(reason -> reason.isPresent() ? forbidden(reason.get()) : forward(request, server));
    }

    /** Returns the addresses from which the console's sessions may connect. May block for a DNS lookup. */
    private static List<String> sessionAddresses(ServerConfig config) {
        try {
            String host = config.clientAddress().map(HostPort::host).orElse(LOOPBACK);
            return List.of(LOOPBACK, InetAddress.getByName(host).getHostAddress());
        } catch (UnknownHostException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The console's sessions connect from this machine, so they would lend its {@code ip} identity to a remote caller. */
    private static Optional<String> whyNotRemote(
            AdminCaller caller, List<String> sessionAddresses, AskedServer.Now now) {
        if (now.status() == null) {
            return Optional.of("the ACLs are not loaded yet; retry later");
        }
        DataTree tree = now.inspection().tree();
        return sessionAddresses.stream()
                .map(address -> caller.addressOnlyOf(
                        new AdminCaller(now.config(), now::isolationPolicy, address, true).withAddress(), tree))
                .filter(Objects::nonNull)
                .findFirst()
                .map(id -> (caller.isIsolated() ? "an ACL or the isolation policy" : "an ACL") + " grants access to ip:"
                        + id.id()
                        + ", which matches this server but not the caller; run 'matriarch console' on your own host"
                        + (caller.isIsolated() ? "" : ", or set admin.enforceClientAccess=false"));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the caller waits for the inner future
    private CompletableFuture<HttpAnswer> forward(HttpRequest request, AskedServer server) {
        if (request.path().equals(PATH)) {
            return done(HttpAnswer.text(308, "").with("Location", PATH + "/"));
        }
        AdminPage.Open open = page;
        if (open != null) {
            return open.answer(request);
        }
        return backend(server)
                .handle((ready, failure) -> failure == null
                        ? begin(ready).answer(request)
                        : done(HttpAnswer.text(
                                503,
                                "the console cannot start: "
                                        + Objects.requireNonNullElse(failure.getCause(), failure)
                                                .getMessage() + "\n")))
                .thenCompose(answer -> answer);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the caller waits for the inner future
    private synchronized CompletableFuture<ConsoleBackend> backend(AskedServer server) {
        if (backend == null || backend.isCompletedExceptionally()) {
            ConsoleTickets tickets = new ConsoleTickets();
            backend = Command.ask(server, now -> connect(server, now, tickets)).thenCompose(connected -> connected);
        }
        return backend;
    }

    private CompletableFuture<ConsoleBackend> connect(AskedServer server, AskedServer.Now now, ConsoleTickets tickets) {
        HostPort plain = now.clientAddress();
        int port = plain == null ? now.secureClientPort() : plain.port();
        if (port < 0) {
            return CompletableFuture.failedFuture(new IllegalStateException("no client port is open yet; retry later"));
        }
        HostPort here = plain == null || plain.host().equals("0.0.0.0") ? new HostPort(LOOPBACK, port) : plain;
        return (now.config().clientTls().isPresent()
                        ? now.openConsolePort(tickets)
                        : CompletableFuture.completedFuture(-1))
                .thenApply(privatePort -> new ConsoleBackend(server, here, tickets, privatePort, members));
    }

    private static CompletableFuture<HttpAnswer> forbidden(String reason) {
        return done(HttpAnswer.text(403, reason + "\n"));
    }

    private synchronized AdminPage.Open begin(ConsoleBackend server) {
        AdminPage.Open open = page;
        if (open == null) {
            Iterator<AdminPage> found = ServiceLoader.load(AdminPage.class).iterator();
            if (!found.hasNext()) {
                return new Absent("this application does not include the console");
            }
            open = found.next().open(PATH, server, settings.console(), settings.tls() != null);
            page = open;
        }
        return open;
    }

    /** A placeholder that explains why the console is unavailable. */
    private record Absent(String why) implements AdminPage.Open {
        @Override
        public CompletableFuture<HttpAnswer> answer(HttpRequest request) {
            return done(HttpAnswer.text(501, why + "; run 'matriarch console' instead\n"));
        }

        @Override
        public void close() {
            // Nothing to close.
        }
    }

    synchronized void close() {
        AdminPage.Open open = page;
        if (open != null) {
            open.close();
        }
    }

    private static CompletableFuture<HttpAnswer> done(HttpAnswer answer) {
        return CompletableFuture.completedFuture(answer);
    }
}
