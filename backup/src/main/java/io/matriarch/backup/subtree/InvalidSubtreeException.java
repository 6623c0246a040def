package io.matriarch.backup.subtree;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown when a subtree file is invalid. The message gives the file, the line and the problem. */
public final class InvalidSubtreeException extends IOException {
    private static final long serialVersionUID = 1L;

    InvalidSubtreeException(Path file, int line, String problem) {
        super(file + ", line " + line + ": " + problem);
    }
}
