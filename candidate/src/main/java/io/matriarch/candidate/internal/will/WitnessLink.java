package io.matriarch.candidate.internal.will;

import io.matriarch.candidate.LastWill;
import io.matriarch.candidate.Witness;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a witness over a pipe or socket. The witness replies to each line, and sees the connection close when this process dies.
 */
final class WitnessLink implements Witness {
    private static final long TIMEOUT_SECONDS = 5;

    /** Queued after the last reply. */
    private static final String END = "";

    private final Line line;
    private final Closeable end;
    private final Function<LastWill, String> format;
    private final BlockingQueue<String> replies = new LinkedBlockingQueue<>();
    private final CompletableFuture<Void> gone = new CompletableFuture<>();

    /** Writes to the witness. */
    @FunctionalInterface
    interface Line {
        void send(byte[] text) throws IOException;
    }

    /** Creates a link. {@code end} disconnects from the witness without making it close the session. */
    WitnessLink(Line line, Closeable end, Function<LastWill, String> format) {
        this.format = format;
        this.line = line;
        this.end = end;
    }

    /** Reads replies until the witness disconnects. */
    void listen(InputStream in) {
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            for (String reply = reader.readLine(); reply != null; reply = reader.readLine()) {
                replies.add(reply);
            }
        } catch (IOException e) {
            // Treated like the end of the stream.
        }
        replies.add(END);
        gone.complete(null);
    }

    @Override
    public void take(LastWill will) throws IOException {
        String reply = request(format.apply(will));
        if (!reply.equals("will")) {
            throw new IOException(reply.equals(END) ? "the witness has exited" : "the witness replied: " + reply);
        }
    }

    private String request(String text) throws IOException {
        line.send(text.getBytes(StandardCharsets.UTF_8));
        try {
            @Nullable String reply = replies.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (reply == null) {
                throw new IOException("the witness did not reply within " + TIMEOUT_SECONDS + " s");
            }
            return reply;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    @Override
    public CompletableFuture<Void> whenGone() {
        return gone;
    }

    @Override
    public void close() {
        try {
            end.close();
        } catch (IOException e) {
            // Nothing more can be done.
        }
    }
}
