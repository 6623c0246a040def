package io.matriarch.storage;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/**
 * Decodes small text files in the encodings that editors use. A byte order mark determines the encoding and is removed. UTF-16 without a
 * mark is detected by its zero bytes, which configuration text never contains. Any other file is decoded with the caller's default charset.
 */
public final class TextFileDecoder {
    private static final char MARK = '\uFEFF';

    private TextFileDecoder() {}

    /** Decodes {@code content}, using {@code usual} if no other encoding is detected. */
    public static String decode(byte[] content, Charset usual) {
        Charset shown = detectCharset(content);
        String text = new String(content, shown == null ? usual : shown);
        return !text.isEmpty() && text.charAt(0) == MARK ? text.substring(1) : text;
    }

    /** Whether the content has a byte order mark or is UTF-16. Programs that expect plain text misread such files. */
    public static boolean isMarked(byte[] content) {
        return detectCharset(content) != null;
    }

    /** Returns a user-facing reason why a file could not be read. */
    public static String describeReadError(IOException e) {
        String message = e.getMessage();
        if (e instanceof NoSuchFileException) {
            return "there is no such file";
        } else if (e instanceof AccessDeniedException) {
            return "permission denied";
        } else if (message == null) {
            return e.toString();
        }
        return message.equals("Is a directory") ? "it is a directory" : message;
    }

    private static @Nullable Charset detectCharset(byte[] content) {
        int first = byteAt(content, 0);
        int second = byteAt(content, 1);
        if (first == 0xEF && second == 0xBB && byteAt(content, 2) == 0xBF) {
            return StandardCharsets.UTF_8;
        }
        if ((first == 0xFF && second == 0xFE) || (first > 0 && second == 0)) {
            return StandardCharsets.UTF_16LE;
        }
        return (first == 0xFE && second == 0xFF) || (first == 0 && second > 0) ? StandardCharsets.UTF_16BE : null;
    }

    /** Returns the unsigned byte at {@code index}, or -1 past the end. */
    private static int byteAt(byte[] content, int index) {
        return index < content.length ? content[index] & 0xFF : -1;
    }
}
