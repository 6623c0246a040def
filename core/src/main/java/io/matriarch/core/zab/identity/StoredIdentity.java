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
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The files {@code admissions}, {@code ensembleId} and {@code standalone}, and the state in which they let a server start. */
final class StoredIdentity {
    private static final long ODD_MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final History history;
    private final Epochs epochs;
    private final DurabilityGate gate;
    private final long directory;

    private Provenance provenance;
    private StandaloneMark mark;

    /** The content of the files, which can differ from {@link #provenance} until the first {@link #store}. */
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
        // Earlier releases and 'matriarch recover' change the ID and leave the record behind.
        this.provenance = record != null && record.provenance().ensemble().equals(storedId)
                ? record.provenance()
                : Provenance.unrecorded(storedId);
    }

    private boolean isEmpty() {
        return epochs.current() == 0 && history.isBlank();
    }

    long directory() {
        return directory;
    }

    Provenance provenance() {
        return provenance;
    }

    /** Whether the history only looks as if an earlier release had written it standalone. */
    boolean isGuessed() {
        return mark.isGuessed();
    }

    /** Determines the state of a server that has just loaded its history, and stores what follows from it. */
    HistoryState open(Configurations configurations) {
        if (history.isTrusted() && runsAlone(configurations)) {
            Kind kind = configurations.rules().isStandalone() ? Kind.STANDALONE : Kind.ONLY_MEMBER;
            Zxid shared = isMarked() ? sharedUpTo() : history.lastLogged();
            long sharedEpoch = isMarked() ? mark.sharedEpoch() : epochs.current();
            // Compat: earlier releases expect NONE for an ensemble of one without former peers.
            boolean hadNoPeers = kind == Kind.ONLY_MEMBER && shared.equals(Zxid.ZERO);
            mark = new StandaloneMark(-1, hadNoPeers ? Zxid.NONE : shared, kind, sharedEpoch);
            return HistoryState.ALONE;
        } else if (isOnlyMember(configurations.membership())) {
            unmark();
        }
        return history.isTrusted() ? openAsMember() : stateOfMember();
    }

    private HistoryState openAsMember() {
        Zxid last = history.lastLogged();
        if (isMarked() && last.equals(sharedUpTo())) {
            // It wrote nothing alone, so it is what it was before. Its later epochs could beat a longer history.
            epochs.revertCurrent(mark.sharedEpoch());
            unmark();
        } else if (isMarked()) {
            store(forked());
        } else if (provenance.start().isAfter(last) && !isEmpty()) {
            // It stopped after it stored a new ID, and before it stored the snapshot that belongs to that ID.
            provenance = Provenance.unrecorded(provenance.parent());
            storeId(provenance.ensemble());
        }
        if (!mark.covers(last) || mark.isGuessed()) {
            return stateOfMember();
        }
        return sharedUpTo().equals(Zxid.ZERO) ? HistoryState.ORIGINAL : HistoryState.FORKED;
    }

    private HistoryState stateOfMember() {
        boolean isJustRecovered = epochs.current() > 0
                && epochs.current() == provenance.ensemble().recoveryEpoch();
        if (isEmpty() || (isJustRecovered && !provenance.admissions().isComplete())) {
            provenance = Provenance.founded(provenance.ensemble());
        }
        return isEmpty() ? HistoryState.NEW : HistoryState.MEMBER;
    }

    /** Members that a reconfiguration has removed cannot continue without this server, so its history stays theirs. */
    private boolean runsAlone(Configurations configurations) {
        boolean isAgreed = configurations.mayChange()
                && configurations.membership().committed().version() > 0;
        return isOnlyMember(configurations.membership())
                && (!isAgreed || (isMarked() && !mark.sharedUpTo().equals(Zxid.NONE)));
    }

    static boolean isOnlyMember(Membership membership) {
        return membership.lastSeen().members().size() == 1
                && membership.active().voters().size() == 1
                && membership.isVoter();
    }

    private boolean isMarked() {
        return mark.epoch() >= epochs.current();
    }

    private Zxid sharedUpTo() {
        return mark.sharedUpTo().equals(Zxid.NONE) ? Zxid.ZERO : mark.sharedUpTo();
    }

    /** Extends the mark to acceptedEpoch, so that it is durable before currentEpoch and the writes of that epoch. */
    void markAlone() {
        if (mark.epoch() < epochs.accepted() && epochs.accepted() > 0) {
            mark = new StandaloneMark(epochs.accepted(), mark.sharedUpTo(), mark.kind(), mark.sharedEpoch());
            gate.storeStandaloneMark(mark);
        }
    }

    void unmark() {
        if (mark.epoch() >= 0) {
            mark = StandaloneMark.NONE;
            gate.storeStandaloneMark(mark);
        }
    }

    /** The provenance under which other servers receive what this server wrote alone. Only exact copies derive the same ID. */
    Provenance forked() {
        DataTree tree = history.tree();
        long hash = mix(mix(0, history.lastInTree().value()), tree.digest());
        for (long session : new TreeSet<>(tree.sessions().keySet())) {
            hash = mix(hash, session);
        }
        EnsembleId former = provenance.ensemble();
        boolean staysRelated = former.recoveryEpoch() > 0 || (former.isKnown() && mark.kind() == Kind.ONLY_MEMBER);
        EnsembleId id = staysRelated ? former.relative((int) hash) : new EnsembleId(hash | 1);
        // An ID that was derived at an earlier start, and never shared, is not the parent.
        boolean isDerived =
                id.equals(former) || (isMarked() && provenance.start().isAfter(sharedUpTo()));
        Provenance parent = isDerived ? provenance.with(provenance.parent()) : provenance;
        return id.equals(former) && provenance.admissions().isComplete()
                ? provenance
                : parent.forked(id, sharedUpTo(), history.lastInTree());
    }

    private static long mix(long hash, long value) {
        long product = (hash ^ value) * ODD_MULTIPLIER;
        return product ^ (product >>> Integer.SIZE);
    }

    /** Stores whatever has changed. Promises that are made after this call wait until it is durable. */
    void store(Provenance next) {
        provenance = next;
        boolean isStored = storedRecord == null
                ? next.equals(Provenance.unrecorded(next.ensemble()))
                : storedRecord.directory() == directory
                        && storedRecord.provenance().equals(next);
        if (!isStored) {
            storedRecord = new DirectoryRecord(directory, next);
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
        store(Provenance.founded(EnsembleId.NONE));
    }
}
