package io.matriarch.core.zab.identity;

import io.matriarch.core.port.HistoryOrigin.DirectoryRecord;
import io.matriarch.core.port.HistoryOrigin.StandaloneMark;
import io.matriarch.core.port.HistoryOrigin.StandaloneMark.Kind;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.zab.log.Configurations;
import io.matriarch.core.zab.log.DurabilityGate;
import io.matriarch.core.zab.log.Epochs;
import io.matriarch.core.zab.log.History;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.Zxid;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Holds and writes the files {@code admissions}, {@code ensembleId} and {@code standalone}. {@link StartRules} interprets them. */
final class StoredIdentity {
    private static final long ODD_MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final History history;
    private final Epochs epochs;
    private final DurabilityGate gate;
    private final long directory;

    private Provenance provenance;
    private StandaloneMark mark;
    private boolean isCopy;

    /** The content of the files, which can differ from the fields above until the first {@link #store}. */
    private EnsembleId storedId;

    private @Nullable DirectoryRecord storedRecord;

    StoredIdentity(History history, Epochs epochs, DurabilityGate gate, long spareDirectory) {
        this.history = history;
        this.epochs = epochs;
        this.gate = gate;
        this.mark = history.origin().mark();
        this.storedId = history.recoveredEnsemble();
        DirectoryRecord record = history.origin().record();
        this.storedRecord = record;
        this.directory = record == null ? spareDirectory : record.directory();
        this.provenance = StartRules.storedProvenance(record, storedId);
        this.isCopy = StartRules.isStoredCopy(record, storedId);
    }

    long directory() {
        return directory;
    }

    Provenance provenance() {
        return provenance;
    }

    /** Whether a restart would find a provisional copy. */
    boolean isCopy() {
        return isCopy;
    }

    /** Whether the history only looks as if an earlier release had written it standalone. */
    boolean isGuessed() {
        return mark.isGuessed();
    }

    private IdentityFiles files(Zxid last) {
        return new IdentityFiles(provenance, mark, isCopy, epochs.current(), last, history.isBlank());
    }

    /** Determines the state of a server that has just loaded its history, and stores what follows from it. */
    HistoryState open(Configurations configurations, boolean isDeclaredNew) {
        Membership membership = configurations.membership();
        Zxid last = history.lastLogged();
        // A server that only the configuration file lists has yet to join, whatever an earlier release has recorded.
        boolean isAgreed = configurations.mayChange() && membership.lastSeen().version() > 0;
        provenance = AdmissionRules.withoutFormerVoters(
                provenance, isAgreed ? membership.active().voters() : Set.of());
        if (isOnlyMember(membership)) {
            boolean isReconfigured =
                    configurations.mayChange() && membership.committed().version() > 0;
            if (history.isTrusted() && StartRules.runsAlone(files(last), isReconfigured)) {
                Kind kind = configurations.rules().isStandalone() ? Kind.STANDALONE : Kind.ONLY_MEMBER;
                mark = StartRules.markAlone(files(last), kind);
                return HistoryState.ALONE;
            }
            unmark();
        }
        if (history.isTrusted()) {
            openAsMember(files(last));
        }
        IdentityFiles files = StartRules.withoutStaleRecord(files(last));
        provenance = files.provenance();
        isCopy = files.isCopy();
        boolean isUnshared = history.isTrusted() && StartRules.isUnshared(files);
        return StartRules.state(files, isUnshared, membership.self(), directory, isDeclaredNew);
    }

    private void openAsMember(IdentityFiles before) {
        IdentityFiles after = StartRules.asMember(before, this::fingerprint);
        if (!after.mark().equals(mark)) {
            epochs.revertCurrent(after.currentEpoch());
            unmark();
        } else if (before.isMarked()) {
            store(after.provenance(), after.isCopy());
        } else {
            provenance = after.provenance();
            storeId(provenance.ensemble());
        }
    }

    static boolean isOnlyMember(Membership membership) {
        return membership.lastSeen().members().size() == 1
                && membership.active().voters().size() == 1
                && membership.isVoter();
    }

    void markAlone() {
        StandaloneMark extended = StartRules.extendMark(mark, epochs.accepted());
        if (extended.epoch() != mark.epoch()) {
            mark = extended;
            gate.storeStandaloneMark(mark);
        }
    }

    void unmark() {
        if (mark.epoch() >= 0) {
            mark = StandaloneMark.NONE;
            gate.storeStandaloneMark(mark);
        }
    }

    /** The provenance under which other servers receive what this server wrote alone. */
    Provenance forked() {
        return StartRules.forked(files(history.lastInTree()), fingerprint());
    }

    private long fingerprint() {
        DataTree tree = history.tree();
        long hash = mix(mix(0, history.lastInTree().value()), tree.digest());
        for (long session : new TreeSet<>(tree.sessions().keySet())) {
            hash = mix(hash, session);
        }
        return hash;
    }

    private static long mix(long hash, long value) {
        long product = (hash ^ value) * ODD_MULTIPLIER;
        return product ^ (product >>> Integer.SIZE);
    }

    /** Stores whatever has changed. Promises that are made after this call wait until it is durable. */
    void store(Provenance next) {
        store(next, isCopy);
    }

    /** Like {@link #store(Provenance)}, and also sets or clears the mark of a provisional copy. */
    void store(Provenance next, boolean isNowCopy) {
        provenance = next;
        isCopy = isNowCopy;
        boolean isStored = storedRecord == null
                ? !isCopy && next.equals(Provenance.unrecorded(next.ensemble()))
                : storedRecord.directory() == directory
                        && storedRecord.isCopy() == isCopy
                        && storedRecord.provenance().equals(next);
        if (!isStored) {
            storedRecord = new DirectoryRecord(directory, next, isCopy);
            gate.storeAdmissions(storedRecord);
        }
        storeId(next.ensemble());
    }

    private void storeId(EnsembleId id) {
        if (!storedId.equals(id)) {
            storedId = id;
            gate.storeEnsembleId(id);
        }
    }

    /** Starts over after the files were removed with the history. The directory keeps its identity, because it has lost no znode. */
    void discarded() {
        mark = StandaloneMark.NONE;
        storedId = EnsembleId.NONE;
        storedRecord = null;
        store(Provenance.founded(EnsembleId.NONE), false);
    }
}
