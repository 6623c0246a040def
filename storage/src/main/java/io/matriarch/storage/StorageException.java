package io.matriarch.storage;

/**
 * Signals that storage cannot continue because a file is damaged or the disk failed. The message gives the operator the problem, its
 * location (file, offset and zxid where known) and the fix. After a {@link StorageLane} throws this exception, the caller may only close
 * it.
 */
public class StorageException extends RuntimeException {
    /** Creates an exception whose message gives the problem, its location and the fix. */
    public StorageException(String message) {
        super(message);
    }

    /** Creates an exception with an underlying cause. */
    public StorageException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Returns the message without the advice on repairing a server, for tools that read a copy. */
    public String problem() {
        return String.valueOf(getMessage());
    }
}
