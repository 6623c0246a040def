package io.matriarch.server.http;

import io.matriarch.wire.Bytes;
import java.nio.channels.FileChannel;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What is sent back; the length and what concerns the connection is added.
 *
 * @param status such as 200
 * @param headers by their names
 * @param body may be empty
 * @param file the body instead, open and at its beginning; null if there is none
 * @param stream or else takes a body that goes on, on the thread of the ports; null if there is none
 */
public record HttpAnswer(
        int status,
        Map<String, String> headers,
        Bytes body,
        @Nullable FileChannel file,
        @Nullable Consumer<HttpStream> stream) {
    /** There is nothing at this path. */
    public static final HttpAnswer NOT_FOUND = text(404, "not found\n");

    /** Takes a copy of the headers. */
    public HttpAnswer {
        headers = Map.copyOf(headers);
    }

    /** With a body that ends. */
    public HttpAnswer(int status, Map<String, String> headers, Bytes body, @Nullable FileChannel file) {
        this(status, headers, body, file, null);
    }

    /** Without a file. */
    public HttpAnswer(int status, Map<String, String> headers, Bytes body) {
        this(status, headers, body, null);
    }

    /** All of {@code file}, which is closed afterwards. */
    public static HttpAnswer ofFile(String contentType, FileChannel file) {
        return new HttpAnswer(200, Map.of("Content-Type", contentType), Bytes.EMPTY, file);
    }

    /** What {@code source} sends, from when it is called until it or the client ends that. */
    public static HttpAnswer ofStream(String contentType, Consumer<HttpStream> source) {
        return new HttpAnswer(200, Map.of("Content-Type", contentType), Bytes.EMPTY, null, source);
    }

    /** Plain text. */
    public static HttpAnswer text(int status, String text) {
        return of(status, "text/plain; charset=utf-8", text);
    }

    /** Text of the type {@code contentType}, in UTF-8. */
    public static HttpAnswer of(int status, String contentType, String text) {
        return new HttpAnswer(status, Map.of("Content-Type", contentType), Bytes.utf8(text));
    }

    /** The same with one more header. */
    public HttpAnswer with(String name, String value) {
        Map<String, String> all = new LinkedHashMap<>(headers);
        all.put(name, value);
        return new HttpAnswer(status, all, body, file, stream);
    }
}
