package io.matriarch.console.playground;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Records the acknowledged writes of playground clients over time, and the longest gap between them. */
final class WriteTimes {
    private static final int SLICE_MILLIS = 100;
    private static final long MILLI = 1_000_000;

    private final ArrayNode slices = JsonNodeFactory.instance.arrayNode();
    private int count;
    private long lastNanos;
    private long gapFromNanos;
    private long gapNanos;

    /** Records one write. {@code nanos} must not decrease between calls. */
    void acknowledged(long nanos) {
        if (count > 0) {
            endGap(nanos);
        }
        count++;
        lastNanos = nanos;
        int slice = (int) (nanos / MILLI / SLICE_MILLIS);
        fill(slice + 1);
        slices.set(slice, slices.get(slice).asInt(0) + 1);
    }

    private void endGap(long nanos) {
        if (nanos - lastNanos > gapNanos) {
            gapFromNanos = lastNanos;
            gapNanos = nanos - lastNanos;
        }
    }

    private void fill(int size) {
        while (slices.size() < size) {
            slices.add(0);
        }
    }

    /** Returns the statistics up to {@code reachedMillis}. The wait for the first write counts as a gap only if no write succeeded. */
    ObjectNode json(long reachedMillis) {
        endGap(reachedMillis * MILLI);
        fill((int) (reachedMillis / SLICE_MILLIS));
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("acknowledged", count);
        json.put("gapFromMillis", gapFromNanos / MILLI).put("gapMillis", gapNanos / MILLI);
        json.set("per100Millis", slices);
        return json;
    }
}
