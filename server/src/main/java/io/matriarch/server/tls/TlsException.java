package io.matriarch.server.tls;

import org.jspecify.annotations.Nullable;

/** Thrown when a key store or trust store is unusable. The message gives the file, the cause and the fix. */
public final class TlsException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TlsException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
