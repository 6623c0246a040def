package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.proxy.StreamInterceptor;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Interrupts a call at one of its requests, and holds that request or its reply back until the call has ended. */
final class InterruptPoint {
    enum Moment {
        BEFORE_APPLY,
        AFTER_APPLY
    }

    private final String root;
    private final int step;
    private final Moment moment;
    private final boolean breaksConnection;
    private final AtomicInteger requests = new AtomicInteger();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile @Nullable Thread caller;
    private volatile int chosenXid = Integer.MIN_VALUE;
    private volatile boolean isReached;

    /** @param step counts the requests below {@code root} from 1; with 0 the caller is interrupted before the call */
    InterruptPoint(String root, int step, Moment moment, boolean breaksConnection) {
        this.root = root;
        this.step = step;
        this.moment = moment;
        this.breaksConnection = breaksConnection;
    }

    /** False if the call has ended before this point. */
    boolean isReached() {
        return isReached;
    }

    /** Returns the result, or empty if the call threw InterruptedException. Fails if the call swallowed the interrupt. */
    <T> Optional<T> run(Callable<T> call) throws Exception {
        FutureTask<Optional<T>> task = new FutureTask<>(() -> {
            caller = Thread.currentThread();
            if (step == 0) {
                interrupt();
            }
            try {
                T result = call.call();
                synchronized (this) {
                    caller = null;
                }
                assertThat(Thread.interrupted()).as("interrupt status").isEqualTo(isReached);
                return Optional.of(result);
            } catch (InterruptedException e) {
                return Optional.empty();
            } finally {
                ended.complete(null);
            }
        });
        new Thread(task, "interrupted call").start();
        return task.get(1, TimeUnit.MINUTES);
    }

    private synchronized boolean interrupt() {
        Thread target = caller;
        if (target != null) {
            isReached = true;
            caller = null;
            target.interrupt();
        }
        return target != null;
    }

    /** Returns whether to forward the frame. */
    private boolean pass(byte[] frame, Moment now) {
        int xid = ByteBuffer.wrap(frame).getInt();
        if (now == Moment.BEFORE_APPLY
                && caller != null
                && new String(frame, StandardCharsets.ISO_8859_1).contains(root)
                && requests.incrementAndGet() == step) {
            chosenXid = xid;
        }
        if (now == moment && xid == chosenXid && interrupt()) {
            ended.join();
            return !breaksConnection;
        }
        return true;
    }

    /** Passes the frames of a connection to the current point, if there is one. */
    record Frames(AtomicReference<InterruptPoint> current) implements StreamInterceptor {
        @Override
        public void copyToServer(InputStream client, OutputStream server) throws IOException {
            copy(new DataInputStream(client), server, Moment.BEFORE_APPLY);
        }

        @Override
        public void copyToClient(InputStream server, OutputStream client) throws IOException {
            copy(new DataInputStream(server), client, Moment.AFTER_APPLY);
        }

        private void copy(DataInputStream in, OutputStream out, Moment now) throws IOException {
            while (true) {
                int length = in.readInt();
                byte[] frame = in.readNBytes(Math.max(0, length));
                InterruptPoint point = current.get();
                if (frame.length < Math.max(length, Integer.BYTES) || (point != null && !point.pass(frame, now))) {
                    return;
                }
                out.write(ByteBuffer.allocate(Integer.BYTES + length)
                        .putInt(length)
                        .put(frame)
                        .array());
            }
        }
    }
}
