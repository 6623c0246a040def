package io.matriarch.admin.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A small HTTP server that responds to GET, HEAD and OPTIONS requests for fixed paths. OPTIONS gets the status of GET, because it is the
 * default method of HAProxy's health check.
 */
public final class HttpEndpoint implements AutoCloseable {
    /** The timeout in seconds for reading a request and for writing a response. */
    private static final String LONGEST_SECONDS = "5";

    private static final List<String> METHODS = List.of("GET", "HEAD", "OPTIONS");

    public static final String TEXT = "text/plain; charset=utf-8";

    private final HttpServer server;
    private final ExchangeThreads threads = new ExchangeThreads();

    /** Writes the response to a request for the path. */
    @FunctionalInterface
    public interface Responder {
        /** {@code isBodyWanted} is true only for GET. */
        void respond(HttpExchange exchange, boolean isBodyWanted) throws IOException;
    }

    private HttpEndpoint(HttpServer server) {
        this.server = server;
    }

    /**
     * Binds the address and starts serving.
     *
     * @throws IOException if the address cannot be bound
     */
    public static HttpEndpoint start(InetSocketAddress address, String path, Responder responder) throws IOException {
        bound("sun.net.httpserver.maxReqTime");
        bound("sun.net.httpserver.maxRspTime");
        HttpEndpoint endpoint = new HttpEndpoint(HttpServer.create(address, 0));
        endpoint.server.setExecutor(endpoint.threads);
        endpoint.serve(path, responder);
        endpoint.server.start();
        return endpoint;
    }

    /** Serves one more path. */
    public void serve(String path, Responder responder) {
        server.createContext(path, exchange -> route(exchange, path, responder));
    }

    /** Sets a timeout of the JDK's HTTP server, which reads it from a system property and has none by default. */
    private static void bound(String property) {
        if (System.getProperty(property) == null) {
            System.setProperty(property, LONGEST_SECONDS);
        }
    }

    private static void route(HttpExchange exchange, String path, Responder responder) throws IOException {
        try (exchange) {
            String method = exchange.getRequestMethod();
            if (!method.equals("GET") && !method.equals("HEAD")) {
                exchange.getResponseHeaders().set("Allow", String.join(", ", METHODS));
            }
            if (!exchange.getRequestURI().getPath().equals(path)) {
                exchange.sendResponseHeaders(404, -1);
            } else if (!METHODS.contains(method)) {
                exchange.sendResponseHeaders(405, -1);
            } else {
                responder.respond(exchange, method.equals("GET"));
            }
        }
    }

    /** Sends a response that must not be cached. */
    public static void send(HttpExchange exchange, boolean isBodyWanted, int status, String type, String text)
            throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        exchange.sendResponseHeaders(status, isBodyWanted ? body.length : -1);
        if (isBodyWanted) {
            exchange.getResponseBody().write(body);
        }
    }

    public int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.close();
    }
}
