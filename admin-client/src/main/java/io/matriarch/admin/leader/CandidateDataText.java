package io.matriarch.admin.leader;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Converts a candidate's data to printable text. The data is untrusted, so control characters must not reach the terminal. */
public final class CandidateDataText {
    private CandidateDataText() {}

    /** Decodes UTF-8 and replaces each control character with a question mark. For binary data, returns only the size. */
    public static String text(byte[] content) {
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(content))
                    .toString();
            return text.replaceAll("\\p{Cntrl}", "?");
        } catch (CharacterCodingException e) {
            return "(" + content.length + " bytes of binary data)";
        }
    }

    /** Like {@link #text}, but truncates the result to {@code width} characters. */
    public static String text(byte[] content, int width) {
        String text = text(content);
        return text.length() <= width ? text : text.substring(0, width - 1) + "…";
    }
}
