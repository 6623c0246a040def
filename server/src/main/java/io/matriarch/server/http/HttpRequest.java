package io.matriarch.server.http;

import io.matriarch.server.link.PeerCertificate;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** An HTTP request. */
public final class HttpRequest {
    private final String method;
    private final String path;
    private final Map<String, List<String>> parameters;
    private final HttpHeaders headers;
    private final InetSocketAddress remote;
    private final InetSocketAddress local;
    private final boolean isTls;
    private final List<X509Certificate> certificates;
    private final Body body;
    private final RequestBudget.Reservation reservation;
    private volatile List<Id> identities = List.of();

    /** Reads the request body. At most one method may be called, once. */
    interface Body {
        CompletableFuture<Void> toFile(Path file);

        CompletableFuture<Bytes> toMemory(int maxBytes, int expansion);
    }

    /**
     * Creates a request whose body may not have arrived yet.
     *
     * @throws IllegalArgumentException if {@code target} is not a valid path and query
     */
    HttpRequest(
            String method,
            String target,
            HttpHeaders headers,
            InetSocketAddress remote,
            InetSocketAddress local,
            boolean isTls,
            List<X509Certificate> certificates,
            Body body,
            RequestBudget.Reservation reservation) {
        QueryStringDecoder decoder = new QueryStringDecoder(target);
        this.method = method;
        this.path = decoder.path();
        this.parameters = decoder.parameters();
        this.headers = headers;
        this.remote = remote;
        this.local = local;
        this.isTls = isTls;
        this.certificates = certificates;
        this.body = body;
        this.reservation = reservation;
    }

    /** Returns the method in upper case, such as GET. */
    public String method() {
        return method;
    }

    /** Returns the decoded path, which starts with a slash and excludes the query. */
    public String path() {
        return path;
    }

    /** Returns the first value of a query parameter, or null if it is absent. */
    public @Nullable String parameter(String name) {
        List<String> values = parameters.get(name);
        return values == null || values.isEmpty() ? null : values.get(0);
    }

    /** Returns the first value of a header, or null if it is absent. The name is case-insensitive. */
    public @Nullable String header(String name) {
        return headers.get(name);
    }

    /** Returns the last value of a header, or null if it is absent. The name is case-insensitive. */
    public @Nullable String lastHeader(String name) {
        List<String> values = headers.getAll(name);
        return values.isEmpty() ? null : values.get(values.size() - 1);
    }

    /** Returns the client's address. */
    public InetSocketAddress remote() {
        return remote;
    }

    /** Returns the address to which the client has connected. */
    public InetSocketAddress local() {
        return local;
    }

    /** Returns whether the request arrived over TLS. A port can accept both TLS and plaintext. */
    public boolean isTls() {
        return isTls;
    }

    /** Returns the certificate chain that the client presented, which may be untrusted or empty. */
    public List<X509Certificate> certificates() {
        return certificates;
    }

    /** Returns the verified identities of the client's certificate. They are empty until {@link #identify} is called. */
    public List<Id> identities() {
        return identities;
    }

    /** Returns the Unix time at which the validity of the client's certificate starts, by which a revocation selects it. */
    public long issuedSeconds() {
        return PeerCertificate.issuedSeconds(certificates.isEmpty() ? null : certificates.get(0));
    }

    /** Records the result of verifying {@link #certificates}. */
    public void identify(List<Id> verified) {
        identities = List.copyOf(verified);
    }

    /**
     * Writes the body to {@code file}, which is created or truncated. Call at most once, before responding. A body is read only on request.
     *
     * @return completes when the whole body is written; fails if a write fails or the client disconnects early
     */
    public CompletableFuture<Void> saveBody(Path file) {
        return body.toFile(file);
    }

    /**
     * Reads the body, which may be empty, into memory. Call at most once, before responding.
     *
     * @return the body; fails with {@link BodyTooLargeException} if it exceeds {@code maxBytes}, with {@link OverloadedException} if other
     *     requests hold too much memory, or if the client disconnects early
     */
    public CompletableFuture<Bytes> readBody(int maxBytes) {
        return readBody(maxBytes, 1);
    }

    /**
     * Reads the body as {@link #readBody(int)} does, for a handler that copies or parses it.
     *
     * @param expansion the memory that the handler needs for each byte of the body, including the body itself; at least 1
     */
    public CompletableFuture<Bytes> readBody(int maxBytes, int expansion) {
        return body.toMemory(maxBytes, expansion);
    }

    /**
     * Reserves memory that the handler is about to allocate, until its response is ready. May be called from any thread.
     *
     * @throws OverloadedException if other requests hold too much memory
     */
    public void reserveMemory(long bytes) {
        reservation.add(bytes);
    }

    /** Returns the changing limit, in bytes, of a cache that a handler keeps between requests. Any thread may read it at any time. */
    public LongSupplier cacheLimit() {
        return reservation::cacheBytes;
    }
}
