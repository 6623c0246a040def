package io.matriarch.console;

import io.matriarch.server.http.HttpAnswer;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.wire.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** Serves the web page's static files from the class path. Each file is compressed once and cached. */
final class Assets {
    private static final Map<String, String> TYPES = Map.of(
            "html",
            "text/html; charset=utf-8",
            "css",
            "text/css; charset=utf-8",
            "js",
            "text/javascript; charset=utf-8");

    private final Map<String, Asset> known = new HashMap<>();

    private record Asset(Bytes plain, Bytes packed, String tag) {}

    /** Returns null if there is no such file. */
    @Nullable
    HttpAnswer answer(HttpRequest request, String path) {
        String name = path.equals("/") ? "index.html" : path.substring(1);
        String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        Asset asset = type == null || !name.matches("[a-z]+\\.[a-z]+") ? null : asset(name);
        if (type == null || asset == null) {
            return null;
        }
        Map<String, String> headers = Map.of("Content-Type", type, "Cache-Control", "no-cache", "ETag", asset.tag());
        if (asset.tag().equals(request.header("If-None-Match"))) {
            return new HttpAnswer(304, headers, Bytes.EMPTY);
        }
        String encodings = request.header("Accept-Encoding");
        return encodings != null && encodings.contains("gzip")
                ? new HttpAnswer(200, headers, asset.packed()).with("Content-Encoding", "gzip")
                : new HttpAnswer(200, headers, asset.plain());
    }

    private synchronized @Nullable Asset asset(String name) {
        Asset asset = known.get(name);
        if (asset == null) {
            try (InputStream file = Assets.class.getResourceAsStream("page/" + name)) {
                if (file == null) {
                    return null;
                }
                byte[] plain = file.readAllBytes();
                ByteArrayOutputStream packed = new ByteArrayOutputStream();
                try (GZIPOutputStream packing = new GZIPOutputStream(packed)) {
                    packing.write(plain);
                }
                CRC32 sum = new CRC32();
                sum.update(plain);
                asset = new Asset(
                        Bytes.wrap(plain),
                        Bytes.wrap(packed.toByteArray()),
                        "\"" + Long.toHexString(sum.getValue()) + "\"");
                known.put(name, asset);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read " + name + " from the jar", e);
            }
        }
        return asset;
    }
}
