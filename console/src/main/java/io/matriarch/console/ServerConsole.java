package io.matriarch.console;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Network;
import io.matriarch.server.admin.AdminPage;
import io.matriarch.server.admin.PageServer;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.server.http.HttpAnswer;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.wire.election.HostPort;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.client.ZKClientConfig;

/** Provides the console on a server's admin port. */
public final class ServerConsole implements AdminPage {
    private static final int TIMEOUT_MILLIS = 5000;

    /** Called by the service loader. */
    public ServerConsole() {}

    /** The server's JAAS file and key stores must not authenticate the sessions that the console opens for its callers. */
    static ClientAccess anonymous() {
        ClientAccess access = ClientAccess.plain();
        access.settings().setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
        access.settings().setProperty(ZKClientConfig.SECURE_CLIENT, "false");
        return access;
    }

    @Override
    public Open open(String prefix, PageServer server, AdminSettings.Console settings, boolean isTls) {
        HostPort here = server.listedAddress();
        Console console = new Console(
                new Network(
                        null,
                        TIMEOUT_MILLIS,
                        anonymous(),
                        ServerWords.areNeeded(server) ? new ServerWords(server, TIMEOUT_MILLIS) : null),
                null,
                List.of(new Address(here.host(), here.port())),
                here.toString(),
                prefix,
                new RequestFilter(isTls, settings.password(), null),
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
