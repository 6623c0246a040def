package io.matriarch.core.zab.identity;

import io.matriarch.core.port.HistoryOrigin.DirectoryRecord;
import io.matriarch.core.port.HistoryOrigin.StandaloneMark;
import io.matriarch.core.port.HistoryOrigin.StandaloneMark.Kind;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Decides what a server's files mean at startup, and which identity a history gets that one server has continued alone (ZAB-20). */
final class StartRules {
    private StartRules() {}

    /** The provenance in the files. Earlier releases and {@code matriarch recover} change the ID and leave the record behind. */
    static Provenance storedProvenance(@Nullable DirectoryRecord record, EnsembleId id) {
        return record != null && record.provenance().ensemble().equals(id)
                ? record.provenance()
                : Provenance.unrecorded(id);
    }

    /** Whether the files hold a provisional copy. {@code matriarch recover} makes it the server's own history. */
    static boolean isStoredCopy(@Nullable DirectoryRecord record, EnsembleId id) {
        return record != null
                && record.isCopy()
                && id.recoveryEpoch() <= record.provenance().ensemble().recoveryEpoch();
    }

    /**
     * Whether the only member of its configuration continues the history alone. Members that a reconfiguration has removed cannot continue
     * without it, so its history then stays theirs.
     */
    static boolean runsAlone(IdentityFiles files, boolean isReconfigured) {
        return !isReconfigured
                || (files.isMarked() && !files.mark().sharedUpTo().equals(Zxid.NONE));
    }

    /** The mark of a server that starts alone. It covers no epoch until {@link #extendMark}. */
    static StandaloneMark markAlone(IdentityFiles files, Kind kind) {
        Zxid shared = files.isMarked() ? files.sharedUpTo() : files.last();
        long sharedEpoch = files.isMarked() ? files.mark().sharedEpoch() : files.currentEpoch();
        // Compat: earlier releases expect NONE for an ensemble of one without former peers.
        boolean hadNoPeers = kind == Kind.ONLY_MEMBER && shared.equals(Zxid.ZERO);
        return new StandaloneMark(-1, hadNoPeers ? Zxid.NONE : shared, kind, sharedEpoch);
    }

    /** The mark up to acceptedEpoch, so that it is durable before currentEpoch and the writes of that epoch. */
    static StandaloneMark extendMark(StandaloneMark mark, long acceptedEpoch) {
        return mark.epoch() < acceptedEpoch && acceptedEpoch > 0
                ? new StandaloneMark(acceptedEpoch, mark.sharedUpTo(), mark.kind(), mark.sharedEpoch())
                : mark;
    }

    /**
     * The files of a server that starts with peers, after it may have run alone.
     *
     * @param fingerprint gives a hash of the history's content
     */
    static IdentityFiles asMember(IdentityFiles files, LongSupplier fingerprint) {
        Provenance provenance = files.provenance();
        if (files.isMarked() && files.last().equals(files.sharedUpTo())) {
            // It wrote nothing alone, so it is what it was before. Its later epochs could beat a longer history.
            long epoch = files.mark().sharedEpoch();
            return new IdentityFiles(
                    provenance, StandaloneMark.NONE, files.isCopy(), epoch, files.last(), files.isBlank());
        } else if (files.isMarked()) {
            return files.with(forked(files, fingerprint.getAsLong()), false);
        } else if (provenance.start().isAfter(files.last()) && !files.isEmpty()) {
            // It stopped after it stored a new ID, and before it stored the snapshot that belongs to that ID.
            return files.with(Provenance.unrecorded(provenance.parent()), files.isCopy());
        }
        return files;
    }

    /** The provenance under which other servers receive what a server wrote alone. Only exact copies derive the same ID. */
    static Provenance forked(IdentityFiles files, long fingerprint) {
        Provenance provenance = files.provenance();
        EnsembleId former = provenance.ensemble();
        boolean staysRelated =
                former.recoveryEpoch() > 0 || (former.isKnown() && files.mark().kind() == Kind.ONLY_MEMBER);
        EnsembleId id = staysRelated ? former.relative((int) fingerprint) : new EnsembleId(fingerprint | 1);
        // An ID that was derived at an earlier start, and never shared, is not the parent.
        boolean isDerived =
                id.equals(former) || (files.isMarked() && provenance.start().isAfter(files.sharedUpTo()));
        Provenance parent = isDerived ? provenance.with(provenance.parent()) : provenance;
        return id.equals(former) && provenance.admissions().isComplete()
                ? provenance
                : parent.forked(id, files.sharedUpTo(), files.last());
    }

    /** The files without the admissions that do not apply: no voter has joined an empty history, or one that was just recovered. */
    static IdentityFiles withoutStaleRecord(IdentityFiles files) {
        Provenance provenance = files.provenance();
        boolean isJustRecovered = files.currentEpoch() > 0
                && files.currentEpoch() == provenance.ensemble().recoveryEpoch();
        return files.isEmpty() || (isJustRecovered && !provenance.admissions().isComplete())
                ? files.with(Provenance.founded(provenance.ensemble()), false)
                : files;
    }

    /** Whether the history has writes that no other server is known to have. */
    static boolean isUnshared(IdentityFiles files) {
        return files.mark().covers(files.last()) && !files.mark().isGuessed();
    }

    /**
     * The state in which a server with peers starts. The record in a provisional copy shows whether its holder had an earlier disk.
     *
     * @param isUnshared the result of {@link #isUnshared}, or false if the history is damaged
     */
    static HistoryState state(
            IdentityFiles files, boolean isUnshared, ServerId self, long directory, boolean isDeclaredNew) {
        if (isUnshared) {
            return files.sharedUpTo().equals(Zxid.ZERO) ? HistoryState.ORIGINAL : HistoryState.FORKED;
        } else if (files.isCopy()) {
            boolean isNew = isDeclaredNew || files.provenance().admissions().isNew(self, directory);
            return isNew ? HistoryState.NEW : HistoryState.LOST;
        }
        return files.isEmpty() ? HistoryState.NEW : HistoryState.MEMBER;
    }
}
