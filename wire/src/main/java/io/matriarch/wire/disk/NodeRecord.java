package io.matriarch.wire.disk;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import org.jspecify.annotations.Nullable;

/**
 * One znode in a snapshot (DISK-5.4): path ustring, data buffer, then 68 bytes in component order.
 *
 * @param path the absolute path; {@code ""} for the root; never {@code "/"}, which terminates the stream
 * @param data the data, possibly null
 * @param aclId a key of {@link SnapshotPiece.Tables#acls()}, or {@link #OPEN_ACL_ID} for the open ACL
 * @param czxid the zxid of the creation
 * @param mzxid the zxid of the last data change
 * @param ctime the creation time, in wall-clock milliseconds
 * @param mtime the time of the last setData, in wall-clock milliseconds
 * @param version the number of setData operations
 * @param cversion the number of child <em>creations</em>; clients see a different value
 * @param aversion the number of setACL operations
 * @param ephemeralOwner the owning session, or a marker of ZAB-6.5
 * @param pzxid the zxid of the last child creation or deletion
 */
public record NodeRecord(
        String path,
        @Nullable Bytes data,
        long aclId,
        long czxid,
        long mzxid,
        long ctime,
        long mtime,
        int version,
        int cversion,
        int aversion,
        long ephemeralOwner,
        long pzxid) {
    /** The id of the open ACL (world:anyone with all permissions), which is never in the table. */
    public static final long OPEN_ACL_ID = -1;

    /** The size of the fields after the path and data. */
    static final int FIXED_BYTES = 68;

    /** Reads the fields after the path. The data is copied, so that it does not retain the reader's array. */
    static NodeRecord decode(String path, JuteReader in) {
        Bytes data = in.readBuffer();
        if (data != null) {
            data = copyAfterName(path, data);
        }
        long aclId = in.readLong();
        long czxid = in.readLong();
        long mzxid = in.readLong();
        long ctime = in.readLong();
        long mtime = in.readLong();
        int version = in.readInt();
        int cversion = in.readInt();
        int aversion = in.readInt();
        long ephemeralOwner = in.readLong();
        long pzxid = in.readLong();
        return new NodeRecord(
                path, data, aclId, czxid, mzxid, ctime, mtime, version, cversion, aversion, ephemeralOwner, pzxid);
    }

    /**
     * Copies the data into an array that starts with the length of the znode's name, and one byte for each of its characters. A tree
     * stores most znodes in this layout, so it can keep the array, and loading a snapshot allocates the data only once.
     */
    private static Bytes copyAfterName(String path, Bytes data) {
        int nameStart = path.lastIndexOf('/') + 1;
        int nameLength = path.length() - nameStart;
        byte[] array = new byte[1 + nameLength + data.length()];
        array[0] = (byte) nameLength;
        for (int i = 0; i < nameLength; i++) {
            array[1 + i] = (byte) path.charAt(nameStart + i);
        }
        System.arraycopy(data.array(), data.offset(), array, 1 + nameLength, data.length());
        return Bytes.wrap(array, 1 + nameLength, data.length());
    }

    void encode(JuteWriter out) {
        out.writeString(path);
        out.writeBuffer(data);
        out.writeLong(aclId);
        out.writeLong(czxid);
        out.writeLong(mzxid);
        out.writeLong(ctime);
        out.writeLong(mtime);
        out.writeInt(version);
        out.writeInt(cversion);
        out.writeInt(aversion);
        out.writeLong(ephemeralOwner);
        out.writeLong(pzxid);
    }
}
