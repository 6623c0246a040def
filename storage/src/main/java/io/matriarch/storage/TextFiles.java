package io.matriarch.storage;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/** Decodes the text files that users write, and describes why one cannot be read. */
public final class TextFiles {
    private TextFiles() {}

    /**
     * Decodes {@code content} as its byte order mark says, or as {@code usual} if it has none.
     *
     * @throws IOException if the content is not text in that encoding
     */
    public static String decode(byte[] content, Charset usual) throws IOException {
        return decode(content, usual, CodingErrorAction.REPORT);
    }

    /**
     * Like {@link #decode} for UTF-8, but replaces invalid bytes with U+FFFD. Use it for files whose comments can be in any encoding.
     *
     * @throws IOException if the content is not text
     */
    public static String decodeLeniently(byte[] content) throws IOException {
        return decode(content, StandardCharsets.UTF_8, CodingErrorAction.REPLACE);
    }

    @SuppressWarnings("deprecation") // An application that embeds the server can have a Commons IO without the builder.
    private static String decode(byte[] content, Charset usual, CodingErrorAction onInvalid) throws IOException {
        try (BOMInputStream in = new BOMInputStream(
                new ByteArrayInputStream(content),
                ByteOrderMark.UTF_8,
                ByteOrderMark.UTF_16LE,
                ByteOrderMark.UTF_16BE)) {
            Charset charset = in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : usual;
            String text = charset.newDecoder()
                    .onMalformedInput(onInvalid)
                    .decode(ByteBuffer.wrap(in.readAllBytes()))
                    .toString();
            if (text.indexOf(0) >= 0) {
                throw new IOException("it has zero bytes, like UTF-16 without a byte order mark; save it as UTF-8");
            }
            return text;
        } catch (CharacterCodingException e) {
            throw new IOException("it has bytes that are invalid in its encoding; save it as UTF-8", e);
        }
    }

    /** Returns a user-facing reason why a file could not be read. */
    public static String describeReadError(IOException e) {
        return switch (e) {
            case NoSuchFileException _ -> "there is no such file";
            case AccessDeniedException _ -> "permission denied";
            // The reason omits the path, which can be a password that was entered instead of its file.
            case FileSystemException failure
            when failure.getReason() != null -> failure.getReason().replace("Is a directory", "it is a directory");
            default ->
                e.getMessage() == null ? e.toString() : e.getMessage().replace("Is a directory", "it is a directory");
        };
    }
}
