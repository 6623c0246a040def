package io.matriarch.server.http;

import java.io.Serial;

/** Thrown when a request body exceeds the handler's limit. */
public final class BodyTooLargeException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    BodyTooLargeException(int maxBytes) {
        super("the body has more than " + maxBytes + " bytes");
    }
}
