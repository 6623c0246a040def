package io.matriarch.wire;

/**
 * The metadata of a znode as clients see it (CLIENT-9.1), encoded as 68 bytes in component order.
 *
 * @param czxid the zxid of the creation
 * @param mzxid the zxid of the last data change
 * @param ctime the creation time, in wall-clock milliseconds
 * @param mtime the time of the last setData, in wall-clock milliseconds
 * @param version the number of setData operations
 * @param cversion the number of child creations and deletions
 * @param aversion the number of setACL operations
 * @param ephemeralOwner the owning session; 0 if the znode is not ephemeral
 * @param dataLength the size of the data in bytes
 * @param numChildren the number of children
 * @param pzxid the zxid of the last child creation or deletion
 */
public record Stat(
        long czxid,
        long mzxid,
        long ctime,
        long mtime,
        int version,
        int cversion,
        int aversion,
        long ephemeralOwner,
        int dataLength,
        int numChildren,
        long pzxid) {
    /** Encoded length. */
    public static final int SIZE_BYTES = 68;

    /** Reads 68 bytes. */
    public static Stat decode(JuteReader in) {
        long czxid = in.readLong();
        long mzxid = in.readLong();
        long ctime = in.readLong();
        long mtime = in.readLong();
        int version = in.readInt();
        int cversion = in.readInt();
        int aversion = in.readInt();
        long ephemeralOwner = in.readLong();
        int dataLength = in.readInt();
        int numChildren = in.readInt();
        long pzxid = in.readLong();
        return new Stat(
                czxid,
                mzxid,
                ctime,
                mtime,
                version,
                cversion,
                aversion,
                ephemeralOwner,
                dataLength,
                numChildren,
                pzxid);
    }

    /** Writes 68 bytes. */
    public void encode(JuteWriter out) {
        out.writeLong(czxid);
        out.writeLong(mzxid);
        out.writeLong(ctime);
        out.writeLong(mtime);
        out.writeInt(version);
        out.writeInt(cversion);
        out.writeInt(aversion);
        out.writeLong(ephemeralOwner);
        out.writeInt(dataLength);
        out.writeInt(numChildren);
        out.writeLong(pzxid);
    }
}
