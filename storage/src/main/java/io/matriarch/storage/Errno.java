package io.matriarch.storage;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.stream.Stream;

/** The error numbers that can mean "not supported". Java exposes only the C library's text for them, which depends on the locale. */
enum Errno {
    EACCES("Permission denied"),
    EBADF("Bad file descriptor"),
    EEXIST("File exists"),
    EINVAL("Invalid argument"),
    EISDIR("Is a directory"),
    ENOLCK("No locks available"),
    ENOSYS("Function not implemented"),
    ENOTSUP("Operation not supported", "Not supported", "Operation not supported on socket", "Unknown error 524"),
    EPERM("Operation not permitted"),
    EXDEV("Invalid cross-device link", "Cross-device link"),
    /** Any other error, and any text that is not recognized. */
    OTHER;

    /** The English texts of glibc, musl and the BSDs. Error 524 is the Linux kernel's own ENOTSUPP, which NFS can return. */
    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> texts;

    Errno(String... texts) {
        this.texts = List.of(texts);
    }

    static Errno of(IOException failure) {
        if (failure instanceof AccessDeniedException) {
            return EACCES;
        } else if (failure instanceof FileAlreadyExistsException) {
            return EEXIST;
        }
        String reason = failure instanceof FileSystemException named ? named.getReason() : failure.getMessage();
        if (reason == null) {
            return OTHER;
        }
        // Some JDKs append the name of the call.
        String text = reason.replaceFirst(" \\(\\w+ failed\\)$", "");
        return Stream.of(values())
                .filter(errno -> errno.texts.contains(text))
                .findFirst()
                .orElse(OTHER);
    }
}
