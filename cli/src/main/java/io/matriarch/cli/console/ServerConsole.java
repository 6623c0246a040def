package io.matriarch.cli.console;

import io.matriarch.cli.contact.Address;
import io.matriarch.cli.contact.Network;
import io.matriarch.server.admin.AdminPage;
import io.matriarch.server.admin.PageServer;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.server.http.HttpAnswer;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.wire.election.HostPort;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Provides the console on a server's admin port. */
public final class ServerConsole implements AdminPage {
    private static final int TIMEOUT_MILLIS = 5000;

    /** Called by the service loader. */
    public ServerConsole() {}

    @Override
    public Open open(String prefix, PageServer server, AdminSettings.Console settings, boolean isTls) {
        HostPort here = server.clientAddress();
        Console console = new Console(
                new Network(null, TIMEOUT_MILLIS),
                List.of(new Address(here.host(), here.port())),
                here.toString(),
                prefix,
                new RequestFilter(isTls, settings.password()),
                settings.mayWrite(),
                server);
        return new Open() {
            @Override
            public CompletableFuture<HttpAnswer> answer(HttpRequest request) {
                return console.answer(request);
            }

            @Override
            public void close() {
                console.close();
            }
        };
    }
}
