package io.matriarch.wire;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One ACL entry, encoded as perms int, id {@link Id}.
 *
 * @param perms the {@link Permission} bits, not validated
 * @param id the identity to which the permissions are granted
 */
public record Acl(int perms, Id id) {
    /** The ACL that grants all permissions to {@code world:anyone}. */
    public static final List<Acl> OPEN = List.of(new Acl(Permission.ALL, Id.ANYONE));

    /** The ACL that grants READ to {@code world:anyone}. */
    public static final List<Acl> READ = List.of(new Acl(Permission.READ, Id.ANYONE));

    /** The minimum encoded size of an entry. */
    public static final int MIN_BYTES = 4 + Id.MIN_BYTES;

    /** Nearly every ACL on the wire is the open ACL, so it is recognized without decoding. */
    private static final byte[] OPEN_ENCODED = encoded(OPEN);

    /** Reads one entry. */
    public static Acl decode(JuteReader in) {
        int perms = in.readInt();
        return new Acl(perms, Id.decode(in));
    }

    /** Writes one entry. */
    public void encode(JuteWriter out) {
        out.writeInt(perms);
        id.encode(out);
    }

    /** Reads a vector of entries as an unmodifiable list. Returns null if the count is -1. */
    public static @Nullable List<Acl> decodeList(JuteReader in) {
        if (in.skipIfNext(OPEN_ENCODED)) {
            return OPEN;
        }
        int count = in.readVectorCount(MIN_BYTES);
        if (count <= 0) {
            return count < 0 ? null : List.of();
        }
        Acl[] entries = new Acl[count];
        for (int i = 0; i < count; i++) {
            entries[i] = decode(in);
        }
        return Collections.unmodifiableList(Arrays.asList(entries));
    }

    /** Writes a vector of entries; count -1 for null. */
    public static void encodeList(JuteWriter out, @Nullable List<Acl> acl) {
        if (acl == null) {
            out.writeInt(-1);
            return;
        }
        out.writeInt(acl.size());
        for (int i = 0; i < acl.size(); i++) {
            acl.get(i).encode(out);
        }
    }

    /** Returns the number of bytes that {@link #encodeList} writes. */
    public static long sizeOf(@Nullable List<Acl> acl) {
        if (acl instanceof PackedAcl packed) {
            return 4L + packed.encodedBytes();
        }
        long size = 4;
        for (int i = 0; acl != null && i < acl.size(); i++) {
            Id id = acl.get(i).id();
            size += 4 + JuteWriter.sizeOf(id.scheme()) + JuteWriter.sizeOf(id.id());
        }
        return size;
    }

    /** Implemented explicitly, because the generated method uses invokedynamic, which is slow to link during startup. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Acl that && that.perms == perms && that.id.equals(id);
    }

    @Override
    public int hashCode() {
        return 31 * perms + id.hashCode();
    }

    private static byte[] encoded(List<Acl> acl) {
        JuteWriter out = new JuteWriter();
        encodeList(out, acl);
        return out.toBytes().toByteArray();
    }
}
