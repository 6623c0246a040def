package io.matriarch.server.admin;

import io.matriarch.server.config.AdminSettings;
import io.matriarch.server.http.HttpAnswer;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.wire.election.HostPort;
import java.util.Iterator;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Opens the web console on its first request, and rejects unprotected remote access. HTTP thread only, except for {@link #close}. */
final class ConsolePage {
    static final String PATH = "/console";

    private final AdminSettings settings;
    private volatile AdminPage.@Nullable Open page;

    ConsolePage(AdminSettings settings) {
        this.settings = settings;
    }

    static boolean isAt(String path) {
        return path.equals(PATH) || path.startsWith(PATH + "/");
    }

    CompletableFuture<HttpAnswer> answer(HttpRequest request, @Nullable AskedServer server) {
        AdminSettings.Console console = settings.console();
        boolean isSafe = settings.tls() != null
                || console.password() != null
                || request.remote().getAddress().isLoopbackAddress();
        if (!console.isEnabled()) {
            return done(HttpAnswer.text(
                    404, "the console is disabled; set console.enabled=true in zoo.cfg to enable it\n"));
        } else if (!isSafe) {
            return done(HttpAnswer.text(
                    403,
                    "the console accepts plaintext requests only from localhost; set console.passwordPath"
                            + " or enable TLS\n"));
        } else if (request.path().equals(PATH)) {
            return done(HttpAnswer.text(308, "").with("Location", PATH + "/"));
        }
        AdminPage.Open open = page;
        if (open != null) {
            return open.answer(request);
        } else if (server == null) {
            return done(HttpAnswer.text(503, "this server is starting\n"));
        }
        return Command.ask(server, now -> java.util.Optional.ofNullable(now.clientAddress()))
                .thenCompose(address -> begin(server, address.orElse(null)).answer(request));
    }

    private synchronized AdminPage.Open begin(AskedServer server, @Nullable HostPort client) {
        AdminPage.Open open = page;
        if (open == null) {
            Iterator<AdminPage> found = ServiceLoader.load(AdminPage.class).iterator();
            if (client == null || !found.hasNext()) {
                return new Absent(
                        client == null
                                ? "the built-in console needs a plaintext client port, and this server" + " has none"
                                : "this application does not include the console");
            }
            HostPort here = client.host().equals("0.0.0.0") ? new HostPort("127.0.0.1", client.port()) : client;
            open = found.next()
                    .open(PATH, new ConsoleBackend(server, here), settings.console(), settings.tls() != null);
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
