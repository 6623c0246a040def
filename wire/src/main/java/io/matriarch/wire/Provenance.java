package io.matriarch.wire;

import java.util.Objects;

/**
 * The stored facts that tell one history from another, which zxids cannot (ZAB-20).
 *
 * <pre>
 * ensemble long | parent long | sharedUpTo long | start long
 * count int | (voter long | directory long)... | count int | voter long... | complete boolean
 * </pre>
 *
 * @param parent the ensemble whose history one server continued alone, which led to this one; {@link EnsembleId#NONE} if there is none
 * @param sharedUpTo the last zxid that this history has in common with its parent
 * @param start the last zxid that the server wrote alone. Every server that has data under this ID has that zxid
 */
public record Provenance(EnsembleId ensemble, EnsembleId parent, Zxid sharedUpTo, Zxid start, Admissions admissions) {
    /** A history of which at most the ID is known. */
    public static Provenance unrecorded(EnsembleId ensemble) {
        return founded(ensemble).with(Admissions.UNRECORDED);
    }

    /** A new or recovered history, which no server has joined. */
    public static Provenance founded(EnsembleId ensemble) {
        return new Provenance(ensemble, EnsembleId.NONE, Zxid.ZERO, Zxid.ZERO, Admissions.NONE);
    }

    /** The history {@code id} of a server that continued this one alone, after {@code shared} and up to {@code last}. */
    public Provenance forked(EnsembleId id, Zxid shared, Zxid last) {
        return new Provenance(id, ensemble, shared, last, Admissions.NONE);
    }

    /** Whether the two histories are known to differ. */
    public boolean conflictsWith(Provenance other) {
        return ensemble.conflictsWith(other.ensemble) || admissions.conflictsWith(other.admissions);
    }

    /** Whether this history was forked from {@code other} after {@code last}, so that it has all transactions up to there. */
    public boolean continues(Provenance other, Zxid last) {
        return parent.isKnown()
                && parent.equals(other.ensemble)
                && !last.equals(Zxid.NONE)
                && !last.isAfter(sharedUpTo);
    }

    /** The result of taking the history of {@code leader}. Within one ensemble, no admission is forgotten before it ends. */
    public Provenance following(Provenance leader) {
        return ensemble.conflictsWith(leader.ensemble) ? leader : leader.with(leader.admissions.including(admissions));
    }

    public Provenance with(Admissions other) {
        return new Provenance(ensemble, parent, sharedUpTo, start, other);
    }

    public Provenance with(EnsembleId other) {
        return new Provenance(other, parent, sharedUpTo, start, admissions);
    }

    /** Throws MalformedException if the data is incomplete. */
    public static Provenance decode(JuteReader in) {
        return new Provenance(
                new EnsembleId(in.readLong()),
                new EnsembleId(in.readLong()),
                new Zxid(in.readLong()),
                new Zxid(in.readLong()),
                Admissions.decode(in));
    }

    public void encode(JuteWriter out) {
        out.writeLong(ensemble.value());
        out.writeLong(parent.value());
        out.writeLong(sharedUpTo.value());
        out.writeLong(start.value());
        admissions.encode(out);
    }

    /** The data of a PROVENANCE packet. */
    public Bytes encode() {
        JuteWriter out = new JuteWriter(128);
        encode(out);
        return out.toBytes();
    }

    // The generated methods use invokedynamic, which is slow to link during startup.
    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof Provenance that
                        && ensemble.equals(that.ensemble)
                        && parent.equals(that.parent)
                        && sharedUpTo.equals(that.sharedUpTo)
                        && start.equals(that.start)
                        && admissions.equals(that.admissions));
    }

    @Override
    public int hashCode() {
        return Objects.hash(ensemble, parent, sharedUpTo, start, admissions);
    }
}
