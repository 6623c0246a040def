package io.matriarch.server.http;

import java.util.concurrent.CompletableFuture;

/** Handles the requests to an HTTP port. */
@FunctionalInterface
public interface HttpHandler {
    /**
     * Handles a request. Called on the HTTP thread, so it must not block.
     *
     * @return the response, completed on any thread; a failure is logged and results in status 500
     */
    CompletableFuture<HttpAnswer> answer(HttpRequest request);
}
