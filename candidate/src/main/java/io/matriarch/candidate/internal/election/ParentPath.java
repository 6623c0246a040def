package io.matriarch.candidate.internal.election;

/**
 * A cursor for creating the path of an election. It starts at the full path and moves up only when a parent is missing. Existing ancestors
 * are never touched, so they need no permissions.
 */
final class ParentPath {
    private final String path;
    private boolean usesContainers;
    private int end;

    ParentPath(String path, boolean usesContainers) {
        this.usesContainers = usesContainers;
        this.path = path;
        restart();
    }

    void restart() {
        end = path.length();
    }

    String current() {
        return path.substring(0, end);
    }

    boolean isWhole() {
        return end == path.length();
    }

    void down() {
        int slash = path.indexOf('/', end + 1);
        end = slash < 0 ? path.length() : slash;
    }

    /** Moves to the parent. Returns false, without moving, if the parent is the root. */
    boolean up() {
        int slash = path.lastIndexOf('/', end - 1);
        if (slash > 0) {
            end = slash;
        }
        return slash > 0;
    }

    boolean isContainer() {
        return usesContainers;
    }

    void disableContainers() {
        usesContainers = false;
    }
}
