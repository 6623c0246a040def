package io.matriarch.wire;

/**
 * Thrown when external input cannot be decoded. The message gives the problem and its offset from the start of the reader's input. The
 * caller decides whether to send an error reply, ignore the message or close the connection.
 */
public class MalformedException extends RuntimeException {
    /** Creates an exception without an offset. */
    public MalformedException(String message) {
        super(message);
    }

    /** Creates an exception for a problem at {@code offset} bytes from the start. */
    public MalformedException(String message, int offset) {
        super(message + " at offset " + offset);
    }
}
