package io.matriarch.wire.text;

/** Formats session ids, zxids and versions as ZooKeeper does. */
public final class Hex {
    private Hex() {}

    /** Returns the unsigned value without leading zeros, such as {@code 0x500000003}. */
    public static String of(long value) {
        return "0x" + Long.toHexString(value);
    }
}
