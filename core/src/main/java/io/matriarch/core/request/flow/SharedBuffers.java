package io.matriarch.core.request.flow;

import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.core.tree.Znode;
import io.matriarch.wire.EncodedStrings;
import io.matriarch.wire.client.Response;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts the large buffers that unread responses refer to, each once. The host sends them without a copy. The data of a znode costs nothing
 * until the tree drops it. A list of children always counts, and is reused while its parent is unchanged.
 */
public final class SharedBuffers {
    /** The host may copy smaller data. */
    public static final int MIN_DATA_BYTES = 16 << 10;

    /** One chunk of {@link EncodedStrings}. */
    public static final int MIN_LISTING_BYTES = 64 << 10;

    private final IdentityHashMap<Object, Pin> pins = new IdentityHashMap<>();
    private final Map<ListingKey, Pin> listings = new HashMap<>();
    private long heapBytes;

    /** Identifies one state of the children of a znode. */
    public record ListingKey(String path, long czxid, long pzxid, int created, int children) {
        public static ListingKey of(String path, Znode node) {
            return new ListingKey(path, node.czxid(), node.pzxid(), node.createdChildren(), node.childCount());
        }
    }

    /** A buffer and the number of responses that refer to it. */
    static final class Pin {
        private final Object buffer;
        private int references;
        private long heapBytes;
        private @Nullable ListingKey key;

        private Pin(Object buffer) {
            this.buffer = buffer;
        }

        /** One response's part of the cost. */
        long shareBytes() {
            return heapBytes / references;
        }
    }

    long heapBytes() {
        return heapBytes;
    }

    /** Pins the large buffers of a response. Its data must be in the tree, or pinned already. */
    List<Pin> pin(@Nullable Response body) {
        // The array also holds the name, so it can be large although the data is not.
        if (body instanceof Response.Data read
                && read.data() != null
                && read.data().array().length >= MIN_DATA_BYTES) {
            return List.of(refer(read.data().array()));
        } else if (body instanceof Response.MultiResults multi) {
            List<Pin> all = new ArrayList<>();
            multi.results().forEach(result -> all.addAll(pin(result.body())));
            return all;
        }
        EncodedStrings names = sharedListing(body);
        if (names == null) {
            return List.of();
        }
        Pin pin = refer(names);
        count(pin, names.sizeBytes() + MIN_LISTING_BYTES);
        return List.of(pin);
    }

    /** Returns the list of children in a response if it is large enough to be shared, and otherwise null. */
    static @Nullable EncodedStrings sharedListing(@Nullable Response body) {
        List<String> names = body instanceof Response.Children children ? children.names() : null;
        names = body instanceof Response.ChildrenWithStat children ? children.names() : names;
        return names instanceof EncodedStrings encoded && encoded.sizeBytes() >= MIN_LISTING_BYTES ? encoded : null;
    }

    private Pin refer(Object buffer) {
        Pin pin = pins.computeIfAbsent(buffer, Pin::new);
        pin.references++;
        return pin;
    }

    private void count(Pin pin, long bytes) {
        heapBytes += bytes - pin.heapBytes;
        pin.heapBytes = bytes;
    }

    /** One response's part of the cost of its buffers. */
    static long shareBytes(List<Pin> pins) {
        return pins.stream().mapToLong(Pin::shareBytes).sum();
    }

    void unpin(List<Pin> released) {
        for (Pin pin : released) {
            if (--pin.references == 0) {
                count(pin, 0);
                pins.remove(pin.buffer);
                listings.remove(pin.key, pin);
            }
        }
    }

    /** Called when the tree drops the array that holds the data of a znode. */
    public void released(byte[] array) {
        Pin pin = array.length < MIN_DATA_BYTES ? null : pins.get(array);
        if (pin != null) {
            count(pin, HeapEstimate.ofArray(array.length));
        }
    }

    /** Offers a complete list to other reads for as long as it is pinned. */
    public void offer(ListingKey key, EncodedStrings names) {
        Pin pin = pins.get(names);
        if (pin != null) {
            pin.key = key;
            listings.putIfAbsent(key, pin);
        }
    }

    /** Returns the current children of {@code node} if an unread response has them, and otherwise null. */
    public @Nullable EncodedStrings listing(String path, Znode node) {
        Pin pin = listings.isEmpty() ? null : listings.get(ListingKey.of(path, node));
        return pin == null ? null : (EncodedStrings) pin.buffer;
    }
}
