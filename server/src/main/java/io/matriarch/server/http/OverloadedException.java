package io.matriarch.server.http;

import java.io.Serial;

/** Rejects a request because the memory that it needs is in use. The response is 503, and the client may retry. */
public final class OverloadedException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    OverloadedException(long budgetBytes) {
        super("Other HTTP requests are using the memory that this one needs (" + budgetBytes
                + " bytes for all of them). Retry later.");
    }

    OverloadedException(long neededBytes, long freeBytes) {
        super("This request needs " + neededBytes + " bytes of memory, but the server's heap has room for " + freeBytes
                + ". Use matriarch shell or matriarch console, or raise -Xmx.");
    }
}
