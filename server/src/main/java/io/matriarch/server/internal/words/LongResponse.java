package io.matriarch.server.internal.words;

import io.matriarch.server.http.BlockingWork;
import io.matriarch.wire.Bytes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A response that is built without blocking the event loop.
 *
 * @param copySome copies a slice of the server's state on the event loop, and returns whether the copy is complete
 * @param format builds the text from the copy, on another thread
 */
record LongResponse(BooleanSupplier copySome, Supplier<String> format) {
    /** The entries to copy at a time. Listings are rare, so their code is usually not compiled yet. */
    static final int SLICE_ENTRIES = 512;

    /** Creates a response whose copy is already complete. */
    LongResponse(Supplier<String> format) {
        this(() -> true, format);
    }

    /** Builds the response, sends it and runs {@code done}. The loop serves clients between the slices. */
    @SuppressWarnings("FutureReturnValueIgnored") // a caller that gets no response retries
    void send(WordCaller caller, ScheduledExecutorService loop, Runnable done) {
        if (copySome.getAsBoolean()) {
            CompletableFuture.supplyAsync(() -> Bytes.utf8(format.get()), BlockingWork.LISTER)
                    .thenAcceptAsync(caller::respondEncoded, loop)
                    .whenCompleteAsync((sent, failure) -> done.run(), loop);
        } else {
            loop.schedule(() -> send(caller, loop, done), 0, TimeUnit.NANOSECONDS);
        }
    }
}
