package io.matriarch.admin.connection;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.SSLException;

/** Sends four-letter words to the client port of a Matriarch or ZooKeeper server (SURFACE-3). */
public final class FourLetterWord {
    /** Far larger than any Matriarch response. A ZooKeeper server's response grows with its number of clients. */
    private static final int MAX_ANSWER_BYTES = 4 << 20;

    private static final String REFUSED = " is not executed because it is not in the whitelist.";

    private FourLetterWord() {}

    /** Thrown when the server is reachable but does not allow or support the word. */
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
     * @throws IOException if the server is unreachable, the read times out, or the response is too long
     */
    public static String send(Network network, Address server, String word) throws IOException {
        try (Socket socket = network.connect(server)) {
            socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            InputStream in = socket.getInputStream();
            ByteArrayOutputStream answer = new ByteArrayOutputStream();
            byte[] chunk = new byte[8192];
            int read = in.read(chunk);
            while (read >= 0) {
                if (answer.size() + read > MAX_ANSWER_BYTES) {
                    throw new IOException(
                            "the response to '" + word + "' is longer than " + MAX_ANSWER_BYTES + " bytes");
                }
                answer.write(chunk, 0, read);
                read = in.read(chunk);
            }
            String text = answer.toString(StandardCharsets.UTF_8);
            // Compat: ZooKeeper closes the connection without a response when it receives an unknown word.
            if (text.isEmpty()) {
                throw new NotAllowedException(
                        "the server does not support '" + word.strip() + "'; it may be an Apache ZooKeeper server");
            } else if (text.contains(word + REFUSED)) {
                throw new NotAllowedException("the server does not allow '" + word.strip()
                        + "': add it to 4lw.commands.whitelist in its zoo.cfg");
            }
            return text;
        } catch (SocketException | SSLException e) {
            throw network.broken(server, e);
        }
    }
}
