package io.matriarch.server.http;

import java.io.Serial;

/** Thrown when a port cannot be bound. The message names the port and the cause. */
final class HttpPortException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    HttpPortException(String message) {
        super(message);
    }
}
