package io.matriarch.wire.client;

/**
 * The virtual child through which a client lists the oldest children of a parent whose full list is too large. ZooKeeper responds with
 * NO_NODE.
 */
public final class PartialListing {
    public static final String NAME = ".matriarch-first-children";

    private PartialListing() {}

    /** Returns the path for a getChildren that lists the oldest children of {@code parent}. */
    public static String pathFor(String parent) {
        return (parent.equals("/") ? "" : parent) + "/" + NAME;
    }
}
