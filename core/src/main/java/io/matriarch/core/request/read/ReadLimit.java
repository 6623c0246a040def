package io.matriarch.core.request.read;

/**
 * A limit that a read can exceed.
 *
 * @param setting the name of the setting; empty if the limit follows from the heap or is fixed, in which case its unit is bytes
 */
public record ReadLimit(String setting, long value) {
    /** Returns a limit that no setting changes. */
    public static ReadLimit ofBytes(long bytes) {
        return new ReadLimit("", bytes);
    }
}
