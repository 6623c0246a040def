package io.matriarch.backup.agent;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/** Describes file errors for an operator. */
public final class FileErrors {
    private FileErrors() {}

    /** Describes a file error. The JDK's message for some of them is only the path. */
    public static String describe(@Nullable IOException failure) {
        String message = String.valueOf(failure == null ? null : failure.getMessage());
        if (failure instanceof AccessDeniedException) {
            return message + ": permission denied";
        }
        return failure instanceof NoSuchFileException ? message + ": no such file or directory" : message;
    }
}
