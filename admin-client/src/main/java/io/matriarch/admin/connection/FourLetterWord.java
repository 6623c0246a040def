package io.matriarch.admin.connection;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.SSLException;

/** Sends four-letter words to the client port of a Matriarch or ZooKeeper server (SURFACE-3). */
public final class FourLetterWord {
    /** A possible cause of a connection that a server closes at once. No server tells its client the reason. */
    public static final String CONNECTION_LIMIT =
            "this host may have reached its connection limit (maxClientCnxns or maxCnxns)";

    /** Far larger than any Matriarch response. A ZooKeeper server's response grows with its number of clients. */
    private static final int MAX_ANSWER_BYTES = 4 << 20;

    private static final String REFUSED = " is not executed because it is not in the whitelist.";

    private static final String DENIED = " is not executed because the caller";
    private static final int WORD_BYTES = 4;
    private static final int TLS_ALERT = 21;

    /** After this time without a response to a plaintext word, the port is probed for TLS. */
    private static final int SILENCE_MILLIS = 1500;

    private FourLetterWord() {}

    /** Thrown when the server is reachable but does not allow the word, or may not support it. */
    public static final class NotAllowedException extends IOException {
        private static final long serialVersionUID = 1;

        NotAllowedException(String text) {
            super(text);
        }
    }

    /**
     * Sends {@code word} and reads the response until the server closes the connection.
     *
     * @throws NotAllowedException if the server does not allow or support the word
     * @throws TlsMismatchException if the TLS settings do not fit the server
     * @throws IOException if the server is unreachable, or the response is too long or not complete within the timeout
     */
    public static String send(Network network, Address server, String word) throws IOException {
        Network.LocalWords local = network.local();
        String known = local == null ? null : local.answer(server, word);
        String text = known == null ? exchange(network, server, word) : known;
        if (text.contains(word + REFUSED)) {
            throw new NotAllowedException("the server does not allow '" + word.strip()
                    + "': add it to the words in its 4lw.commands.whitelist (by default srvr,jrnl,peer)");
        } else if (text.startsWith(word + DENIED)) {
            throw new NotAllowedException(text.strip());
        }
        return text;
    }

    private static String exchange(Network network, Address server, String word) throws IOException {
        // Compat: ZooKeeper closes the connection on an unknown word. That is too common to diagnose each time.
        boolean needsDiagnosis = word.length() > WORD_BYTES || word.equals("srvr");
        TimedConnection connection = network.connect(server);
        String text;
        try (connection) {
            connection.output().write(word.getBytes(StandardCharsets.US_ASCII));
            text = read(connection, network, server, word);
        } catch (SocketException | SSLException e) {
            IOException failure = needsDiagnosis || network.access().isSecure() ? network.diagnosed(server, e) : e;
            throw failure instanceof SocketException ? new IOException(unanswered(word), e) : failure;
        }
        if (text.isEmpty() || text.charAt(0) == TLS_ALERT) {
            IOException unknown = new NotAllowedException(unanswered(word));
            throw needsDiagnosis || !text.isEmpty() ? network.diagnosed(server, unknown) : unknown;
        }
        return text;
    }

    /** Every server supports srvr. The rest of a longer line can hold a session token, so only the word is named. */
    private static String unanswered(String word) {
        String name = word.substring(0, Math.min(WORD_BYTES, word.length()));
        return "the server closed the connection without a response to '" + name + "', for an unknown reason: "
                + (name.equals("srvr") ? "" : "it may be a ZooKeeper server that lacks this word, or ")
                + CONNECTION_LIMIT + "; see the server's log";
    }

    private static String read(TimedConnection connection, Network network, Address server, String word)
            throws IOException {
        TimeLimit limit = TimeLimit.after(network.timeoutMillis());
        InputStream in = connection.input();
        ByteArrayOutputStream response = new ByteArrayOutputStream();
        if (!network.access().isSecure() && word.length() == WORD_BYTES) {
            // A TLS port silently waits for a fifth byte. Sending one could make ZooKeeper reset the connection.
            connection.readWithin(TimeLimit.after(Math.min(SILENCE_MILLIS, limit.millis() / 4)));
            try {
                response.writeBytes(in.readNBytes(1));
            } catch (SocketTimeoutException silent) {
                network.requireMatchingTls(server, limit);
            }
        }
        connection.readWithin(limit);
        response.writeBytes(in.readNBytes(MAX_ANSWER_BYTES + 1));
        if (response.size() > MAX_ANSWER_BYTES) {
            throw new IOException("the response to '" + word + "' is longer than " + MAX_ANSWER_BYTES + " bytes");
        }
        return response.toString(StandardCharsets.UTF_8);
    }
}
