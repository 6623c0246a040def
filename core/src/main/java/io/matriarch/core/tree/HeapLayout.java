package io.matriarch.core.tree;

/**
 * The properties of a JVM that change the size of a tree.
 *
 * @param regionBytes the size of the collector's regions, a power of two from 1 MB; 0 if the heap is contiguous
 */
public record HeapLayout(boolean hasCompressedReferences, long regionBytes) {
    /** The layout of G1 for heaps up to 2 GB. Servers compare sizes and limits in this layout, whichever they have. */
    public static final HeapLayout STANDARD = new HeapLayout(true, 1 << 20);
}
