package io.matriarch.console.request;

import io.matriarch.admin.connection.Credentials;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Parses the header with the caller's ZooKeeper credentials. */
public final class CredentialsHeader {
    public static final String NAME = "X-ZooKeeper-Auth";

    private CredentialsHeader() {}

    /** Accepts SCHEME:SECRET, or that text in base64. A browser cannot send other characters than Latin-1, or a trailing space. */
    public static Credentials parse(String value) throws ApiException {
        String text;
        try {
            text = decode(
                    value.contains(":")
                            ? value.getBytes(StandardCharsets.ISO_8859_1)
                            : Base64.getDecoder().decode(value));
        } catch (IllegalArgumentException e) {
            text = "";
        }
        int colon = text.indexOf(':');
        if (colon <= 0 || (text.startsWith("digest:") && text.indexOf(':', colon + 1) < 0)) {
            throw ApiException.badRequest(NAME + " must have the form SCHEME:SECRET, such as digest:USER:PASSWORD");
        }
        return Credentials.of(text.substring(0, colon), text.substring(colon + 1));
    }

    /** HTTP does not define the encoding of a header. curl sends UTF-8, and many libraries send Latin-1. */
    private static String decode(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }
}
