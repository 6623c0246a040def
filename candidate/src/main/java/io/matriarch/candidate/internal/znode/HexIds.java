package io.matriarch.candidate.internal.znode;

/** Formats session IDs and zxids as ZooKeeper prints them. */
public final class HexIds {
    private HexIds() {}

    public static String of(long id) {
        return "0x" + Long.toHexString(id);
    }
}
