package io.matriarch.console;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.console.znode.ChangeLog;
import io.matriarch.server.admin.PageServer;
import io.matriarch.server.internal.words.FourLetterWords;
import io.matriarch.wire.election.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.HttpsURLConnection;
import org.jspecify.annotations.Nullable;

/**
 * Runs four-letter words for a built-in console, which has no certificate or role on the client ports. It queries its own server in the
 * process, and the other members on their admin ports.
 */
record ServerWords(PageServer server, int timeoutMillis) implements Network.LocalWords {
    /** Whether an anonymous plaintext connection is not enough. */
    static boolean areNeeded(PageServer server) {
        return server.isTlsOnly() || server.isolates();
    }

    @Override
    public @Nullable String answer(Address to, String word) throws IOException {
        HostPort here = server.listedAddress();
        boolean isSamePort = to.port() == here.port();
        if (isSamePort && to.host().equals(here.host())) {
            String response = ChangeLog.await(server.answerWord(word), null);
            if (response == null) {
                throw new IOException("the server did not respond in time");
            }
            return response;
        } else if (!(isSamePort && server.isTlsOnly()) && !(server.isolates() && FourLetterWords.listsClients(word))) {
            return null;
        }
        // A member with another client port has another admin port too, which this server does not know.
        PageServer.MemberRoute route = isSamePort ? server.memberRoute(to.host(), word) : null;
        if (route == null) {
            throw new IOException(
                    "the built-in console cannot identify itself to another server; run 'matriarch console'");
        }
        return request(route);
    }

    private String request(PageServer.MemberRoute route) throws IOException {
        HttpsURLConnection connection = (HttpsURLConnection) route.uri().toURL().openConnection(Proxy.NO_PROXY);
        connection.setSSLSocketFactory(route.sockets());
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(timeoutMillis);
        connection.setReadTimeout(timeoutMillis);
        int status = connection.getResponseCode();
        if (status != HttpsURLConnection.HTTP_OK) {
            connection.disconnect();
            throw new IOException("its admin port responded to the built-in console with status " + status
                    + "; run 'matriarch console'");
        }
        try (InputStream in = connection.getInputStream()) {
            return new String(in.readNBytes(Network.MAX_LENGTH_BYTES), StandardCharsets.UTF_8);
        }
    }
}
