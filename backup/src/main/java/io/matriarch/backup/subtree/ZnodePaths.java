package io.matriarch.backup.subtree;

import org.jspecify.annotations.Nullable;

/** Chroots, reserved paths and sequence numbers in valid absolute znode paths. */
public final class ZnodePaths {
    public static final String ROOT = "/";
    public static final String RESERVED = "/zookeeper";

    private static final int SEQUENCE_DIGITS = 10;

    private ZnodePaths() {}

    /** Returns {@code path} below {@code chroot}, which is null for none. */
    public static String below(@Nullable String chroot, String path) {
        return chroot == null ? path : path.equals(ROOT) ? chroot : chroot + path;
    }

    public static boolean isReserved(String path) {
        return path.equals(RESERVED) || path.startsWith(RESERVED + "/");
    }

    /** Removes the slash that an operator may type after a path. */
    public static String withoutTrailingSlash(String typed) {
        return typed.replaceFirst("(?<=[^/])/$", "");
    }

    /** Returns the number at the end of a path or name that looks sequential; -1 for any other. */
    public static long sequenceOf(String path) {
        int start = path.length() - SEQUENCE_DIGITS;
        for (int i = path.length() - 1; i >= start; i--) {
            if (i < 0 || path.charAt(i) < '0' || path.charAt(i) > '9') {
                return -1;
            }
        }
        return Long.parseLong(path.substring(start));
    }

    /** Returns a sequential path or name without its number. */
    public static String prefixOf(String sequential) {
        return sequential.substring(0, sequential.length() - SEQUENCE_DIGITS);
    }
}
