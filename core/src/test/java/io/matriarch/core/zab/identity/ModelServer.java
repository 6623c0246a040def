package io.matriarch.core.zab.identity;

import io.matriarch.core.port.HistoryOrigin.StandaloneMark;
import io.matriarch.core.port.HistoryOrigin.StandaloneMark.Kind;
import io.matriarch.core.zab.identity.Holding.Content;
import io.matriarch.wire.Admissions;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;

/** One server of the model. It mirrors {@link HistoryGuard} and {@link StoredIdentity}, and has ground truth that no rule can read. */
final class ModelServer {
    final int index;
    HistoryState state = HistoryState.NEW;
    Provenance provenance = Provenance.founded(EnsembleId.NONE);
    StandaloneMark mark = StandaloneMark.NONE;
    long directory = 1;
    long acceptedEpoch;
    long currentEpoch;

    /** The transactions, as a bit set. A later transaction has a higher bit. */
    int log;

    Zxid last = Zxid.ZERO;
    int voters;
    int configVersion;

    /** Ground truth: the history that the log belongs to, as an index of {@link ModelState#acknowledged}. */
    int history;

    /** Ground truth: the history that this one continued alone, or 0. */
    int parent;

    /** Ground truth: the number of disks that this server has lost. */
    int disk;

    /** Ground truth: the transactions on the lost disks. */
    int forgotten;

    /** Ground truth: whether the server has lost a disk and has not served since. */
    boolean isWiped;

    /** Ground truth: the disks that a leader has admitted, as far as that news has reached this server. Four bits for each server. */
    int knownDisks;

    /** Ground truth: this server's replacement disks that were admitted with no news of an earlier one. */
    int readmittedDisks;

    ModelServer(int index, int voters) {
        this.index = index;
        this.voters = voters;
    }

    ModelServer copy() {
        ModelServer copy = new ModelServer(index, voters);
        copy.takeFiles(this);
        copy.state = state;
        copy.directory = directory;
        copy.configVersion = configVersion;
        copy.disk = disk;
        copy.readmittedDisks = readmittedDisks;
        copy.forgotten = forgotten;
        copy.isWiped = isWiped;
        return copy;
    }

    void takeFiles(ModelServer source) {
        provenance = source.provenance;
        mark = source.mark;
        acceptedEpoch = source.acceptedEpoch;
        currentEpoch = source.currentEpoch;
        knownDisks = source.knownDisks;
        takeLog(source);
    }

    void takeLog(ModelServer source) {
        log = source.log;
        last = source.last;
        history = source.history;
        parent = source.parent;
    }

    void takeConfiguration(ModelServer source) {
        voters = source.voters;
        configVersion = source.configVersion;
    }

    ServerId id() {
        return ServerSets.id(index);
    }

    boolean isVoter() {
        return ServerSets.has(voters, index);
    }

    boolean isQuorum(int servers) {
        return 2 * Integer.bitCount(servers & voters) > Integer.bitCount(voters);
    }

    boolean hasEmptyDisk() {
        return currentEpoch == 0 && log == 0;
    }

    int diskBit() {
        return 1 << (4 * index + disk);
    }

    int lostDiskBits() {
        return diskBit() - (1 << (4 * index));
    }

    int knownDisksOf(int server) {
        return (knownDisks >> (4 * server)) & 15;
    }

    HistoryEnd end() {
        return new HistoryEnd(currentEpoch, last);
    }

    Holding holding(int userWrites) {
        Content content = log == 0 ? Content.EPOCH : Content.SESSIONS;
        if (state.isUnjoined()) {
            content = Content.EMPTY;
        } else if ((log & userWrites) != 0 || provenance.ensemble().recoveryEpoch() > 0) {
            content = Content.ZNODES;
        }
        return new Holding(content, provenance, end());
    }

    long firstDirectory() {
        Admissions known = provenance.admissions();
        boolean isFirst = state != HistoryState.LOST && known.isComplete();
        return known.directories().getOrDefault(id(), isFirst ? directory : Admissions.UNKNOWN);
    }

    void joined() {
        if (state.isUnjoined()) {
            state = state.to(HistoryState.MEMBER);
        }
    }

    void shared() {
        state = state.to(HistoryState.MEMBER);
        mark = StandaloneMark.NONE;
        isWiped = false;
    }

    void startOver() {
        state = state.to(HistoryState.NEW);
        long promised = acceptedEpoch;
        takeFiles(new ModelServer(index, voters));
        acceptedEpoch = promised;
    }

    void wipe() {
        int former = history;
        forgotten |= log;
        takeFiles(new ModelServer(index, voters));
        history = former;
        state = HistoryState.NEW;
        directory++;
        disk++;
        isWiped = true;
    }

    /** Starts an epoch without other members. */
    void startAlone(Kind kind) {
        Zxid shared = isMarked() ? mark.sharedUpTo() : last;
        long sharedEpoch = isMarked() ? mark.sharedEpoch() : currentEpoch;
        acceptedEpoch++;
        currentEpoch = acceptedEpoch;
        mark = new StandaloneMark(currentEpoch, shared, kind, sharedEpoch);
        state = HistoryState.ALONE;
    }

    boolean isMarked() {
        return mark.epoch() >= currentEpoch;
    }

    /** Restarts the server as a member of the ensemble. */
    void restart(ModelRules rules) {
        // Storage raises currentEpoch to the epoch of the last transaction.
        currentEpoch = Math.max(currentEpoch, last.epoch());
        if (isMarked() && last.equals(mark.sharedUpTo())) {
            currentEpoch = rules.epochAfterIdleRun(mark);
            mark = StandaloneMark.NONE;
        } else if (isMarked()) {
            provenance = forked(rules);
        } else if (provenance.start().isAfter(last) && !hasEmptyDisk()) {
            provenance = Provenance.unrecorded(provenance.parent());
        }
        if (mark.covers(last)) {
            state = mark.sharedUpTo().equals(Zxid.ZERO) ? HistoryState.ORIGINAL : HistoryState.FORKED;
            return;
        }
        boolean isJustRecovered =
                currentEpoch > 0 && currentEpoch == provenance.ensemble().recoveryEpoch();
        if (hasEmptyDisk() || (isJustRecovered && !provenance.admissions().isComplete())) {
            provenance = Provenance.founded(provenance.ensemble());
            knownDisks = 0;
        }
        state = hasEmptyDisk() ? HistoryState.NEW : HistoryState.MEMBER;
    }

    private Provenance forked(ModelRules rules) {
        EnsembleId former = provenance.ensemble();
        boolean staysRelated = former.recoveryEpoch() > 0 || (former.isKnown() && mark.kind() == Kind.ONLY_MEMBER);
        EnsembleId id = staysRelated ? former.relative(2 * log) : new EnsembleId(2L * log + 1);
        boolean isDone = id.equals(former) && provenance.admissions().isComplete();
        boolean isDerived = id.equals(former) || provenance.start().isAfter(mark.sharedUpTo());
        return isDone
                ? provenance
                : rules.forked(
                        isDerived ? provenance.with(provenance.parent()) : provenance, id, mark.sharedUpTo(), last);
    }

    @Override
    public String toString() {
        Admissions admissions = provenance.admissions();
        return "server " + id() + ": " + state + ", epochs " + acceptedEpoch + "/" + currentEpoch + ", transactions "
                + ServerSets.text(log) + " to " + last + ", ID "
                + Long.toHexString(provenance.ensemble().value())
                + ", directory " + directory + ", admitted " + admissions.directories()
                + (admissions.isComplete() ? "" : " and others") + ", recorded voters " + admissions.voters();
    }
}
