package io.matriarch.candidate.internal.will;

import io.matriarch.candidate.LastWill;
import io.matriarch.candidate.Witness;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;

/**
 * A connection to a witness over a pipe or socket. The witness replies to each will in order, and sees the connection close when this
 * process dies. Thread-safe. The caller limits the time of a call by interrupting it.
 */
final class WitnessLink implements Witness {
    private final Line line;
    private final Closeable end;
    private final Queue<CompletableFuture<String>> pending = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Void> gone = new CompletableFuture<>();
    private volatile boolean hasReplied;

    /** Writes to the witness. */
    @FunctionalInterface
    interface Line {
        void send(byte[] text) throws IOException;
    }

    /** Creates a link. {@code end} disconnects from the witness without making it close a session. */
    WitnessLink(Line line, Closeable end) {
        this.line = line;
        this.end = end;
    }

    /** Reads replies until the witness disconnects. */
    void listen(InputStream in) {
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            for (String reply = reader.readLine(); reply != null; reply = reader.readLine()) {
                hasReplied = true;
                CompletableFuture<String> request = pending.poll();
                if (request != null) {
                    request.complete(reply);
                }
            }
        } catch (IOException e) {
            // Treated like the end of the stream.
        }
        gone.complete(null);
        pending.forEach(request -> request.completeExceptionally(new IOException()));
    }

    boolean hasReplied() {
        return hasReplied;
    }

    @Override
    public void take(LastWill will) throws IOException {
        leave(will.line());
    }

    /** Sends lines of which the last is a will, and waits until the witness has accepted it. */
    void leave(String lines) throws IOException {
        CompletableFuture<String> request = new CompletableFuture<>();
        String reply;
        try {
            synchronized (this) {
                pending.add(request);
                send(lines);
            }
            reply = request.get();
        } catch (IOException | ExecutionException e) {
            throw new IOException("the witness has exited", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
        if (!reply.equals("will")) {
            throw new IOException("the witness replied: " + reply);
        }
    }

    /** Sends lines that get no reply. */
    synchronized void send(String lines) throws IOException {
        if (gone.isDone()) {
            throw new IOException("the witness has exited");
        }
        line.send(lines.getBytes(StandardCharsets.UTF_8));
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
