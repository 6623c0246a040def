package io.matriarch.dist.internal;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.connection.TlsMismatchException;
import io.matriarch.admin.context.Context;
import io.matriarch.admin.context.ScriptContexts;
import java.io.IOException;
import java.util.List;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.apache.zookeeper.common.X509Exception;
import org.jspecify.annotations.Nullable;

/** Queries the local server for {@code zkServer.sh status}. The script selects lines of the output by their start. */
public final class LocalStatus {
    private static final int TIMEOUT_MILLIS = 5000;
    private static final String PROBLEM = "Problem: ";

    private LocalStatus() {}

    /** Takes the host, the port, and whether the port uses TLS. Prints the response to {@code srvr}, or what is wrong with the settings. */
    public static void main(String[] arguments) {
        System.getProperties().putIfAbsent("matriarch.log.level", "OFF");
        try {
            Address server = new Address(arguments[0], Address.port(arguments[1]));
            if (Boolean.parseBoolean(arguments[2])) {
                queryOverTls(server);
            } else {
                System.out.println(FourLetterWordMain.send4LetterWord(server.host(), server.port(), "srvr"));
            }
        } catch (IllegalArgumentException e) {
            System.out.println(PROBLEM + e.getMessage());
        } catch (IOException | X509Exception e) {
            // The script reports a server that does not respond.
        }
    }

    private static void queryOverTls(Address server) throws IOException {
        List<String> tlsOptions = System.getProperties().stringPropertyNames().stream()
                .filter(key -> key.matches(
                        "(zookeeper|javax\\.net)\\.ssl\\.(keyStore|client\\.keyStore|trustStore|context).*"))
                .toList();
        if (!tlsOptions.isEmpty() && query(server, null)) {
            return;
        }
        // The password or type of another store must not apply to the stores of a context.
        tlsOptions.forEach(System::clearProperty);
        for (Context context : new ScriptContexts(null).candidates()) {
            if (query(server, context)) {
                return;
            }
        }
        if (tlsOptions.isEmpty()) {
            // The JVM's own trust store is sufficient for some servers.
            query(server, null);
        }
    }

    /** Returns false if the settings do not fit the server. Without a context, they come from the system properties. */
    private static boolean query(Address server, @Nullable Context context) throws IOException {
        try {
            Network network = new Network(null, TIMEOUT_MILLIS, ScriptContexts.localAccess(context));
            System.out.println(FourLetterWord.send(network, server, "srvr"));
            return true;
        } catch (TlsMismatchException e) {
            System.out.println(PROBLEM + (context == null ? "without a context" : context) + ": " + e.finding());
        } catch (IllegalArgumentException e) {
            System.out.println(PROBLEM + e.getMessage());
        }
        return false;
    }
}
