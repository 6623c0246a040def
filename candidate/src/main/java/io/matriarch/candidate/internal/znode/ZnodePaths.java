package io.matriarch.candidate.internal.znode;

/** Splits znode paths. */
public final class ZnodePaths {
    private ZnodePaths() {}

    /** The last segment of a path. A bare name is returned as it is. */
    public static String nameOf(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** The parent of an absolute path. The root is its own parent. */
    public static String parentOf(String path) {
        return path.substring(0, Math.max(1, path.lastIndexOf('/')));
    }

    /** The text with which the paths of all descendants start. */
    public static String childPrefix(String path) {
        return path.equals("/") ? path : path + "/";
    }
}
