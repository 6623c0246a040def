package io.matriarch.wire;

/** Thrown when a field exceeds the reader's limit. The input may be valid for a reader with a higher limit. */
public final class TooLargeException extends MalformedException {
    private final long sizeBytes;

    /** Creates an exception for a field of at least {@code sizeBytes} that starts at {@code offset}. */
    public TooLargeException(String what, long sizeBytes, long limitBytes, int offset) {
        super("unreasonable " + what + " length " + sizeBytes + " (the limit is " + limitBytes + " bytes)", offset);
        this.sizeBytes = sizeBytes;
    }

    /** Returns the size of the field, or a lower bound of it. */
    public long sizeBytes() {
        return sizeBytes;
    }
}
