package io.matriarch.core.zab.identity;

import io.matriarch.core.port.HistoryOrigin.DirectoryRecord;
import io.matriarch.core.port.HistoryOrigin.StandaloneMark;
import io.matriarch.core.port.HistoryOrigin.StandaloneMark.Kind;
import io.matriarch.wire.Admissions;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;

/** One server of the model. It stores the results of the real rules, and has ground truth that no rule can read. */
final class ModelServer {
    private static final Provenance NO_RECORD = Provenance.unrecorded(EnsembleId.NONE);

    final int index;
    Software software = Software.MATRIARCH;
    HistoryState state = HistoryState.NEW;
    Provenance provenance = Provenance.founded(EnsembleId.NONE);
    StandaloneMark mark = StandaloneMark.NONE;

    /** The file {@code ensembleId}. It differs from the provenance only between a crash and the restart. */
    EnsembleId storedId = EnsembleId.NONE;

    /** The stored mark of a provisional copy. */
    boolean hasCopyMark;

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

    /** How often each server is known to have left the voters, in four bits for each. */
    int departures;

    /** Ground truth: this server's lost disks that a connected voter knew of, since the last restart. */
    int heardDisks;

    /** Ground truth: this server's replacement disks that were admitted with no news of an earlier one. */
    int readmittedDisks;

    /** Ground truth: the voters of the last established leader, as far as that news has reached this server. */
    int servedVoters;

    /** Ground truth: whether the log is a provisional copy, and the server has neither led nor served since. */
    boolean isProvisional;

    /** Ground truth: whether the log ends with a transaction that was written alone, and the server has not served since. */
    boolean isUnshared;

    /** Ground truth: whether the configuration files have left the server out, and it has not served since. */
    boolean wasRemoved;

    /** Ground truth: whether a history first admitted this server when it knew of a lost disk, and so named no directory. */
    boolean wasAdmittedAsLost;

    /** Ground truth: whether ZooKeeper runs on a directory with Matriarch's files, which it does not update. */
    boolean hasStaleRecord;

    ModelServer(int index, int voters) {
        this.index = index;
        this.voters = voters;
    }

    ModelServer copy() {
        ModelServer copy = new ModelServer(index, voters);
        copy.takeFiles(this);
        copy.software = software;
        copy.wasRemoved = wasRemoved;
        copy.heardDisks = heardDisks;
        copy.wasAdmittedAsLost = wasAdmittedAsLost;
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
        storedId = source.storedId;
        hasCopyMark = source.hasCopyMark;
        servedVoters = source.servedVoters;
        isProvisional = source.isProvisional;
        isUnshared = source.isUnshared;
        hasStaleRecord = source.hasStaleRecord;
        mark = source.mark;
        acceptedEpoch = source.acceptedEpoch;
        currentEpoch = source.currentEpoch;
        knownDisks = source.knownDisks;
        departures = source.departures;
        heardDisks = 0;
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

    /** Ground truth: whether the disk has nothing that a leader has given it. */
    boolean isUnfilled() {
        return hasEmptyDisk() || isProvisional;
    }

    boolean isZooKeeper() {
        return software == Software.ZOOKEEPER;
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

    int departuresOf(int server) {
        return (departures >> (4 * server)) & 15;
    }

    HistoryEnd end() {
        return new HistoryEnd(currentEpoch, last);
    }

    private boolean holdsCopy() {
        return hasCopyMark && state.isUnjoined();
    }

    /** Whether the server has never joined a leader, and holds no provisional copy. */
    boolean isEmpty() {
        return state.isUnjoined() && !hasCopyMark;
    }

    Holding holding(int userWrites) {
        boolean hasZnodes = (log & userWrites) != 0;
        ClaimRules.Data data = new ClaimRules.Data(true, log == 0, hasZnodes, hasZnodes);
        return new Holding(ClaimRules.content(state, holdsCopy(), provenance, data), provenance, end());
    }

    /** The provenance that a learner reads from this server's LEADERINFO. */
    Provenance announced() {
        return isZooKeeper() ? NO_RECORD : provenance;
    }

    /** ZooKeeper leaves Matriarch's files as they are. */
    void store(Provenance next, boolean isCopy) {
        if (!isZooKeeper()) {
            provenance = next;
            storedId = next.ensemble();
            hasCopyMark = isCopy;
        }
    }

    void store(Provenance next) {
        store(next, hasCopyMark);
    }

    void joined() {
        heardDisks = 0;
        if (state.isUnjoined()) {
            state = state.to(HistoryState.MEMBER);
        }
    }

    void shared() {
        if (!isZooKeeper()) {
            state = state.to(HistoryState.MEMBER);
            mark = StandaloneMark.NONE;
            hasCopyMark = false;
            isProvisional = false;
        }
        isWiped = false;
        isUnshared = false;
        wasRemoved = false;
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
        run(software);
    }

    /** Changes the software. A restart must follow. */
    void run(Software next) {
        software = next;
        hasStaleRecord = isZooKeeper() && (acceptedEpoch > 0 || !hasEmptyDisk());
        if (isZooKeeper()) {
            state = HistoryState.MEMBER;
            provenance = hasStaleRecord ? provenance : NO_RECORD;
        }
    }

    IdentityFiles files() {
        return new IdentityFiles(provenance, mark, hasCopyMark, currentEpoch, last, log == 0);
    }

    /** A hash of the content that never collides. */
    long fingerprint() {
        return 2L * log;
    }

    /** Starts an epoch without other members. */
    void startAlone(Kind kind) {
        if (!StartRules.runsAlone(files(), false)) {
            throw new IllegalStateException("server " + id() + " does not run alone");
        }
        acceptedEpoch++;
        mark = StartRules.extendMark(StartRules.markAlone(files(), kind), acceptedEpoch);
        currentEpoch = acceptedEpoch;
        state = HistoryState.ALONE;
    }

    /** Restarts the server as a member of the ensemble. */
    void restart(ModelRules rules) {
        // Storage raises currentEpoch to the epoch of the last transaction.
        currentEpoch = Math.max(currentEpoch, last.epoch());
        heardDisks = 0;
        if (isZooKeeper()) {
            return;
        } else if (mark.epoch() <= 0) {
            // Storage derives a mark from the log of a standalone ZooKeeper server, and does not write it.
            mark = currentEpoch == 0 && log != 0
                    ? new StandaloneMark(0, Zxid.ZERO, Kind.STANDALONE)
                    : StandaloneMark.NONE;
        }
        DirectoryRecord record = new DirectoryRecord(directory, provenance, hasCopyMark);
        store(StartRules.storedProvenance(record, storedId), rules.isStoredCopy(record, storedId));
        if (voters == (1 << index) && configVersion > 0 && StartRules.runsAlone(files(), true)) {
            throw new IllegalStateException("server " + id() + " runs alone after a reconfiguration");
        }
        IdentityFiles files = StartRules.withoutStaleRecord(rules.asMember(files(), this::fingerprint));
        store(files.provenance(), files.isCopy());
        mark = files.mark();
        currentEpoch = files.currentEpoch();
        state = StartRules.state(files, StartRules.isUnshared(files), id(), directory, false);
        if (hasEmptyDisk()) {
            knownDisks = 0;
            departures = 0;
            servedVoters = 0;
        }
    }

    @Override
    public String toString() {
        Admissions admissions = provenance.admissions();
        return "server " + id() + ": " + software + ", " + state + (hasCopyMark ? " with a copy" : "") + ", voters "
                + ServerSets.text(voters) + ", epochs " + acceptedEpoch + "/" + currentEpoch + ", transactions "
                + ServerSets.text(log) + " to " + last + ", ID "
                + Long.toHexString(provenance.ensemble().value())
                + ", directory " + directory + ", admitted " + admissions.directories()
                + (admissions.isComplete() ? "" : " and others") + ", recorded voters " + admissions.voters();
    }
}
