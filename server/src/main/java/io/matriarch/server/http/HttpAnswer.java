package io.matriarch.server.http;

import io.matriarch.wire.Bytes;
import java.nio.channels.FileChannel;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP response. The connection adds the length and connection headers.
 *
 * @param status the status code, such as 200
 * @param headers the headers by name
 * @param body the body, which may be empty
 * @param file an open file, positioned at its start, to send instead of {@code body}; or null
 * @param stream produces a streaming body instead, and is called on the HTTP thread; or null
 */
public record HttpAnswer(
        int status,
        Map<String, String> headers,
        Bytes body,
        @Nullable FileChannel file,
        @Nullable Consumer<HttpStream> stream) {
    /** The 404 response. */
    public static final HttpAnswer NOT_FOUND = text(404, "not found\n");

    /** Copies the headers. */
    public HttpAnswer {
        headers = Map.copyOf(headers);
    }

    /** Creates a response that is not streamed. */
    public HttpAnswer(int status, Map<String, String> headers, Bytes body, @Nullable FileChannel file) {
        this(status, headers, body, file, null);
    }

    /** Creates a response with an in-memory body. */
    public HttpAnswer(int status, Map<String, String> headers, Bytes body) {
        this(status, headers, body, null);
    }

    /** Returns a response that sends all of {@code file} and then closes it. */
    public static HttpAnswer ofFile(String contentType, FileChannel file) {
        return new HttpAnswer(200, Map.of("Content-Type", contentType), Bytes.EMPTY, file);
    }

    /** Returns a streaming response, which continues until {@code source} or the client ends it. */
    public static HttpAnswer ofStream(String contentType, Consumer<HttpStream> source) {
        return new HttpAnswer(200, Map.of("Content-Type", contentType), Bytes.EMPTY, null, source);
    }

    /** Returns a plain text response. */
    public static HttpAnswer text(int status, String text) {
        return of(status, "text/plain; charset=utf-8", text);
    }

    /** Returns a response with {@code text} encoded in UTF-8. */
    public static HttpAnswer of(int status, String contentType, String text) {
        return new HttpAnswer(status, Map.of("Content-Type", contentType), Bytes.utf8(text));
    }

    /** Returns a copy with an additional header. */
    public HttpAnswer with(String name, String value) {
        Map<String, String> all = new LinkedHashMap<>(headers);
        all.put(name, value);
        return new HttpAnswer(status, all, body, file, stream);
    }
}
