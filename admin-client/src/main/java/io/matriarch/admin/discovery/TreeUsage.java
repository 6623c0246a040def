package io.matriarch.admin.discovery;

import org.jspecify.annotations.Nullable;

/**
 * The size of one server's tree.
 *
 * @param heapBytes the heap that the tree uses; null if it is not reported
 * @param limitBytes the server's limit, on a leader what it and a quorum can hold; null if there is none or it is not reported
 */
public record TreeUsage(
        long znodes, @Nullable Long heapBytes, @Nullable Long limitBytes) {}
