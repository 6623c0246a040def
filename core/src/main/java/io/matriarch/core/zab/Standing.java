package io.matriarch.core.zab;

/**
 * A server's configured leadership preference (docs/guide/elections.md). The priority does not affect votes. The elected server leads, and
 * transfers leadership to a preferred server once that server has caught up.
 *
 * @param priority 0 to 255; among eligible servers, a higher priority is preferred
 * @param stands whether the server is eligible; if false, it leads only while no other server can
 */
public record Standing(int priority, boolean stands) {
    /** No preference. */
    public static final Standing DEFAULT = new Standing(0, true);

    /** The highest priority. */
    public static final int MAX_PRIORITY = 255;

    private static final int PRIORITY_SHIFT = 16;
    private static final int DECLINES = 1 << 24;

    /** Throws IllegalArgumentException if the priority is out of range. */
    public Standing {
        if (priority < 0 || priority > MAX_PRIORITY) {
            throw new IllegalArgumentException("priority " + priority + " is outside the range 0 to " + MAX_PRIORITY);
        }
    }

    /** Decodes a learner's capabilities: bits 16 to 23 are the priority, and bit 24 is set if the learner is not eligible. */
    public static Standing in(int capabilities) {
        return new Standing(capabilities >>> PRIORITY_SHIFT & MAX_PRIORITY, (capabilities & DECLINES) == 0);
    }

    public int bits() {
        return priority << PRIORITY_SHIFT | (stands ? 0 : DECLINES);
    }

    /** The sort key for successors. Higher is preferred. */
    public int rank() {
        return stands ? priority : -1;
    }
}
