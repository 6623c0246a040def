package io.matriarch.candidate;

import io.matriarch.candidate.internal.client.TlsHandshake;
import java.io.IOException;
import java.net.Socket;
import javax.net.ssl.SSLSocket;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/**
 * Opens TLS connections with the settings of ZooKeeper's client, for requests outside its protocol such as four-letter words. Error
 * messages say which side rejected the handshake and why.
 */
public final class TlsSocket {
    private TlsSocket() {}

    /** Returns whether the settings enable TLS. */
    public static boolean isWanted(ZKClientConfig settings) {
        return TlsHandshake.isWanted(settings);
    }

    /**
     * Starts TLS on a connected socket. Closes the socket on failure.
     *
     * @param host the server's name or address, which must match its certificate
     * @throws IOException if the settings are invalid or the handshake fails
     */
    public static SSLSocket over(Socket connected, String host, ZKClientConfig settings) throws IOException {
        return TlsHandshake.over(connected, host, settings);
    }

    /**
     * Tries a TLS handshake, and returns why it failed or null if it succeeded. May block for some seconds.
     *
     * @param connected a connected socket, which this method closes
     */
    public static @Nullable String whyNot(Socket connected, String host, ZKClientConfig settings) {
        return TlsHandshake.whyNot(connected, host, settings);
    }

    /**
     * As {@link #whyNot(Socket, String, ZKClientConfig)}, with a timeout.
     *
     * @param timeoutMillis the timeout for each read during the handshake
     */
    public static @Nullable String whyNot(Socket connected, String host, ZKClientConfig settings, int timeoutMillis) {
        return TlsHandshake.whyNot(connected, host, settings, timeoutMillis);
    }

    /**
     * Checks that the key store and trust store can be loaded, without connecting.
     *
     * @throws IOException if they cannot
     */
    public static void check(ZKClientConfig settings) throws IOException {
        TlsHandshake.check(settings);
    }

    /** Describes a TLS failure. Also use it for a failure of the first read, which is when a server rejects the client's certificate. */
    public static String why(IOException failure) {
        return TlsHandshake.why(failure);
    }
}
