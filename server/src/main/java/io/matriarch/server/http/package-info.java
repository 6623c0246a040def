/**
 * A small HTTP server for the admin and metrics ports. It runs on its own thread, so HTTP requests and ZooKeeper clients do not delay each
 * other.
 *
 * <pre>{@code
 * HttpServer http = new HttpServer("matriarch-1-http");
 * HttpPort port = new HttpPort("metrics port", "0.0.0.0", 7000);
 * http.listen(port, request -> request.path().equals("/metrics")
 *                 ? metrics().thenApply(text -> HttpAnswer.text(200, text))
 *                 : CompletableFuture.completedFuture(HttpAnswer.NOT_FOUND))
 *         .whenComplete((bound, failure) -> ...);
 * }</pre>
 *
 * Handlers run on that thread and must not block it. For slow work, return a future that another thread completes.
 *
 * <p>Source: RFC 9110 and 9112. May use: core.port, server.link, server.internal.log, storage (file permissions), Netty.
 */
@NullMarked
package io.matriarch.server.http;

import org.jspecify.annotations.NullMarked;
