package io.matriarch.compat.overload;

/** The speed of a client's link. A server may disconnect a client that is not healthy. */
enum Pace {
    HEALTHY,
    /** Transfers {@link #STEP_BYTES} every {@link #STEP_MILLIS}, which is 16 KB/s. */
    SLOW,
    STALLED;

    static final int STEP_BYTES = 4096;
    static final int STEP_MILLIS = 250;
}
