package io.matriarch.server.sasl;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes which password a DIGEST-MD5 response was computed with (RFC 2831, section 2.1.2.1). The JDK's mechanism tries only one
 * password per exchange, so the server must choose first. The mechanism then verifies the response; this class never admits a client.
 */
final class DigestResponse {
    /** The size limit of a response in RFC 2831. */
    private static final int MAX_BYTES = 4096;

    private static final Pattern DIRECTIVE =
            Pattern.compile("\\G[\\s,]*+([\\w-]++)\\s*+=\\s*+(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|([^,\\s]*+))");

    /** The directives by name. Like all strings here, the values hold one byte per character. */
    private final Map<String, String> directives = new HashMap<>();

    DigestResponse(byte[] token) {
        Matcher directive =
                DIRECTIVE.matcher(new String(token, 0, Math.min(token.length, MAX_BYTES), StandardCharsets.ISO_8859_1));
        while (directive.find()) {
            String quoted = directive.group(2);
            directives.put(
                    directive.group(1).toLowerCase(Locale.ROOT),
                    quoted == null ? directive.group(3) : quoted.replaceAll("\\\\(.)", "$1"));
        }
    }

    boolean isComputedWith(String user, String password) {
        String secret = new String(md5(encode(user), get("realm"), encode(password)), StandardCharsets.ISO_8859_1);
        String nonces =
                get("nonce") + ":" + get("cnonce") + (directives.containsKey("authzid") ? ":" + get("authzid") : "");
        String expected = hex(
                hex(secret, nonces),
                get("nonce"),
                get("nc"),
                get("cnonce"),
                directives.getOrDefault("qop", "auth"),
                hex("AUTHENTICATE", get("digest-uri")));
        return MessageDigest.isEqual(
                expected.getBytes(StandardCharsets.ISO_8859_1), get("response").getBytes(StandardCharsets.ISO_8859_1));
    }

    private String get(String name) {
        return directives.getOrDefault(name, "");
    }

    /** RFC 2831 hashes text as ISO 8859-1 where possible, and as UTF-8 otherwise. */
    private static String encode(String text) {
        Charset charset = text.chars().allMatch(c -> c <= 0xFF) ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8;
        return new String(text.getBytes(charset), StandardCharsets.ISO_8859_1);
    }

    private static String hex(String... parts) {
        return HexFormat.of().formatHex(md5(parts));
    }

    private static byte[] md5(String... parts) {
        try {
            return MessageDigest.getInstance("MD5")
                    .digest(String.join(":", parts).getBytes(StandardCharsets.ISO_8859_1));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM supports DIGEST-MD5 but not MD5", e);
        }
    }
}
