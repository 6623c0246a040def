package io.matriarch.wire;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/** An immutable ACL that is kept in its encoded form. As objects, each entry would take about 100 bytes more. */
public final class PackedAcl extends AbstractList<Acl> implements RandomAccess {
    /** Shorter ACLs stay objects, because each access to a packed entry decodes it. */
    private static final int MIN_ENTRIES = 17;

    private final byte[] encoded;
    private final int[] offsets;
    private final int hash;

    private PackedAcl(List<Acl> acl) {
        JuteWriter out = new JuteWriter(Math.toIntExact(Acl.sizeOf(acl)));
        offsets = new int[acl.size()];
        for (int i = 0; i < offsets.length; i++) {
            offsets[i] = out.length();
            acl.get(i).encode(out);
        }
        encoded = out.toBytes().toByteArray();
        hash = acl.hashCode();
    }

    /** Returns an equal list in the form in which it is best kept for a long time. */
    public static List<Acl> of(List<Acl> acl) {
        return isWorthPacking(acl) && !(acl instanceof PackedAcl) ? new PackedAcl(acl) : acl;
    }

    /** Whether {@link #of} returns a packed list. */
    public static boolean isWorthPacking(List<Acl> acl) {
        return acl.size() >= MIN_ENTRIES;
    }

    @Override
    public Acl get(int index) {
        int offset = offsets[index];
        return Acl.decode(new JuteReader(Bytes.wrap(encoded, offset, encoded.length - offset), encoded.length));
    }

    @Override
    public int size() {
        return offsets.length;
    }

    @Override
    public boolean equals(Object other) {
        return super.equals(other);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    /** The size of the entries, without their count. */
    int encodedBytes() {
        return encoded.length;
    }
}
