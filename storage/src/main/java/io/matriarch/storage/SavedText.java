package io.matriarch.storage;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/**
 * Small text files as editors save them. A byte order mark says how the rest is written and is no part of the text; UTF-16
 * without one shows by its zeros, which no text of ours has. Anything else is read as whoever asks for it is used to.
 */
public final class SavedText {
    private static final char MARK = '\uFEFF';

    private SavedText() {}

    /** The text of {@code content}; {@code usual} says how it is written where nothing else shows. */
    public static String decode(byte[] content, Charset usual) {
        Charset shown = shownBy(content);
        String text = new String(content, shown == null ? usual : shown);
        return !text.isEmpty() && text.charAt(0) == MARK ? text.substring(1) : text;
    }

    /** Whether the bytes themselves say how they are written, so that programs which expect plain text misread them. */
    public static boolean isMarked(byte[] content) {
        return shownBy(content) != null;
    }

    /** Why a file could not be read, for its user. */
    public static String whyUnread(IOException e) {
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

    private static @Nullable Charset shownBy(byte[] content) {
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

    /** -1 behind the end. */
    private static int byteAt(byte[] content, int index) {
        return index < content.length ? content[index] & 0xFF : -1;
    }
}
