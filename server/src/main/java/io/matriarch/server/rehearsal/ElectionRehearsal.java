package io.matriarch.server.rehearsal;

/**
 * Starts the election warm-up.
 *
 * @deprecated {@code ServerProcess} starts the warm-up itself
 */
@Deprecated
public final class ElectionRehearsal {
    /** System property: {@code -Dmatriarch.rehearsal=false} disables the warm-up. */
    public static final String PROPERTY = ElectionWarmUp.PROPERTY;

    private ElectionRehearsal() {}

    /** Starts the warm-up on a background thread after a short delay. Runs at most once per process. */
    public static void begin() {
        ElectionWarmUp.begin();
    }
}
