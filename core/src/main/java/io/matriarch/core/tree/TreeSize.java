package io.matriarch.core.tree;

/** Sums the heap use of a tree's znodes for every {@link HeapLayout}, so that a tree need not know its JVM. */
final class TreeSize {
    /** Regions of 1 to 32 MB. Larger ones waste no more than those. */
    private static final int REGION_SIZES = 6;

    // The additional bytes without compressed references.
    private static final int WIDE_ZNODE_BYTES = 31;
    private static final int WIDE_DETAILS_BYTES = 8;
    private static final int WIDE_OWNED_BYTES = 48;

    /** The size of the large arrays in a contiguous heap, followed by that for each region size. */
    private final long[] largeArrayBytes = new long[1 + REGION_SIZES];

    private long standardBytes;
    private long wideReferenceBytes;

    long standardBytes() {
        return standardBytes;
    }

    long extraBytes(HeapLayout layout) {
        int regions = Long.SIZE - Long.numberOfLeadingZeros(layout.regionBytes() / HeapEstimate.REGION_BYTES);
        return largeArrayBytes[Math.min(regions, REGION_SIZES)]
                - largeArrayBytes[1]
                + (layout.hasCompressedReferences() ? 0 : wideReferenceBytes);
    }

    /** Adds ({@code sign} 1) or subtracts (-1) the part of a znode's size that writes can change. */
    void countObjects(Znode node, int sign) {
        standardBytes += sign * HeapEstimate.ofObjects(node);
        wideReferenceBytes += (long) sign * (WIDE_ZNODE_BYTES + (node.isUntouched() ? 0 : WIDE_DETAILS_BYTES));
        if (node.content.length > HeapEstimate.SMALL_BYTES) {
            for (int i = 0; i < largeArrayBytes.length; i++) {
                long regionBytes = i == 0 ? 0 : (long) HeapEstimate.REGION_BYTES << (i - 1);
                largeArrayBytes[i] += sign * HeapEstimate.ofArray(node.content.length, regionBytes);
            }
        }
    }

    /** Adds or subtracts the constant part of a znode's size. */
    void countPath(Znode node, String path, int sign) {
        standardBytes += sign * HeapEstimate.ofPath(path, node.owner() != 0);
        wideReferenceBytes += node.owner() == 0 ? 0 : (long) sign * WIDE_OWNED_BYTES;
    }
}
