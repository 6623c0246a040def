package io.matriarch.sim.disk;

import io.matriarch.sim.time.RandomSource;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * The content of one file: the version in the page cache, and the version on disk where it differs. After a power loss, each page written
 * since the last fsync has its old content, its new content, or a mix of sectors from both.
 */
final class VirtualFile {
    static final int PAGE_BYTES = 4096;
    static final int SECTOR_BYTES = 512;

    private byte[] seen = new byte[0];
    private int seenSize;
    private int durableSize;
    /** The on-disk content of each page written since the last fsync. */
    private final Map<Integer, byte[]> old = new TreeMap<>();

    int size() {
        return seenSize;
    }

    void read(int at, byte[] into, int offset, int length) {
        System.arraycopy(seen, at, into, offset, length);
    }

    void write(int at, byte[] from, int offset, int length) {
        int end = Math.addExact(at, length);
        touch(at, end);
        System.arraycopy(from, offset, seen, at, length);
        seenSize = Math.max(seenSize, end);
    }

    /**
     * Shortens a write at {@code at} so that it ends on a sector boundary, unless it reaches the end of the file. Sector writes are atomic.
     */
    int wholeSectors(int at, int length) {
        int end = at + length;
        return end >= seenSize ? length : Math.max(0, end / SECTOR_BYTES * SECTOR_BYTES - at);
    }

    /** Truncates the file or extends it with zeros. */
    void resize(int size) {
        if (size < seenSize) {
            touch(size, seenSize);
            Arrays.fill(seen, size, seenSize, (byte) 0);
        } else {
            touch(seenSize, size);
        }
        seenSize = size;
    }

    void force() {
        old.clear();
        durableSize = seenSize;
    }

    byte[] durableContent() {
        byte[] content = Arrays.copyOf(seen, durableSize);
        old.forEach((page, bytes) -> {
            int from = page * PAGE_BYTES;
            if (from < durableSize) {
                System.arraycopy(bytes, 0, content, from, Math.min(PAGE_BYTES, durableSize - from));
            }
        });
        return content;
    }

    /** Simulates a power loss by deciding for each page which data reached the disk. */
    void crash(RandomSource random) {
        if (old.isEmpty() && seenSize == durableSize) {
            return;
        }
        int size = random.hits(0.5) ? durableSize : survivingSize(random);
        old.forEach((page, bytes) -> crashPage(random, page * PAGE_BYTES, bytes));
        old.clear();
        reserve(size);
        Arrays.fill(seen, size, seen.length, (byte) 0);
        seenSize = size;
        durableSize = size;
    }

    /** Returns the new size, or a random size between the old and the new one. */
    private int survivingSize(RandomSource random) {
        if (random.hits(0.5)) {
            return seenSize;
        }
        return (int) random.between(Math.min(seenSize, durableSize), Math.max(seenSize, durableSize));
    }

    private void crashPage(RandomSource random, int from, byte[] bytes) {
        int what = random.below(3);
        for (int sector = 0; sector < PAGE_BYTES; sector += SECTOR_BYTES) {
            // Lost, kept, or torn.
            boolean isLost = what == 0 || (what == 2 && random.hits(0.5));
            if (isLost) {
                System.arraycopy(bytes, sector, seen, from + sector, SECTOR_BYTES);
            }
        }
    }

    /** Saves the on-disk content of the pages from {@code from} to {@code to} before they change. */
    private void touch(int from, int to) {
        reserve(to);
        for (int page = from / PAGE_BYTES; page * PAGE_BYTES < to; page++) {
            int at = page * PAGE_BYTES;
            old.computeIfAbsent(page, key -> Arrays.copyOfRange(seen, at, at + PAGE_BYTES));
        }
    }

    /** Allocates whole pages, so that each can be saved and restored. */
    private void reserve(int size) {
        int pages = (size + PAGE_BYTES - 1) / PAGE_BYTES;
        if (seen.length < pages * PAGE_BYTES) {
            seen = Arrays.copyOf(seen, Math.max(pages, seen.length / PAGE_BYTES * 3 / 2) * PAGE_BYTES);
        }
    }
}
