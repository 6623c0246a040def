package io.matriarch.core.zab.identity;

import io.matriarch.core.zab.identity.Bounds.Step;
import io.matriarch.core.zab.identity.GroundTruth.Property;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A state of the whole model. A step changes a {@link #copy}, which shares each server with the original until {@link #edit}. */
final class ModelState {
    static final int NOBODY = -1;

    private final ModelServer[] servers;
    private int edited;

    /** The established leader. */
    int leader = NOBODY;

    /** The leader and the servers that it has synchronized. */
    int serving;

    /** The last zxid in the vote for the established leader. Only servers without an ID are judged by it. */
    Zxid electedAt = Zxid.ZERO;

    /** Whether the leader has taken its ID from a learner. */
    boolean hasAdoptedId;

    /** The zxid of each transaction. Different histories can use the same zxid. */
    long[] zxids = {};

    /** The transactions that write a znode. */
    int userWrites;

    /** Ground truth: the committed transactions of each history. */
    int[] acknowledged = {0};

    /** Ground truth: the acknowledged transactions that a leader has missed in the gap. */
    int missedInGap;

    /** Ground truth: whether a crash has interrupted a member's change of ID. It loses its record, so every voter counts as admitted. */
    boolean hasLostRecord;

    /** Ground truth: whether a server runs ZooKeeper, or has run it. */
    boolean isMixed;

    /** Ground truth: the voters of the last established leader. */
    int lastVoters;

    /** Ground truth: the voters that have lost a disk in a roll, and have not met a holder of the znodes since. */
    int awaitingHolder;

    int createdIds;

    /** The remaining steps, with four bits for each {@link Step}. */
    long budget;

    /** The first property that the step to this state has violated. */
    @Nullable
    Property violated;

    /** The limit that the step to this state has reached before any violation. The run ends there. */
    @Nullable
    Limit limit;

    ModelState(int size, int voters) {
        servers = new ModelServer[size];
        Arrays.setAll(servers, i -> new ModelServer(i, voters));
    }

    private ModelState(ModelState source) {
        servers = source.servers.clone();
        leader = source.leader;
        serving = source.serving;
        zxids = source.zxids;
        userWrites = source.userWrites;
        acknowledged = source.acknowledged;
        missedInGap = source.missedInGap;
        hasLostRecord = source.hasLostRecord;
        createdIds = source.createdIds;
        budget = source.budget;
        violated = source.violated;
        limit = source.limit;
        electedAt = source.electedAt;
        hasAdoptedId = source.hasAdoptedId;
        isMixed = source.isMixed;
        lastVoters = source.lastVoters;
        awaitingHolder = source.awaitingHolder;
    }

    ModelState copy() {
        edited = 0;
        return new ModelState(this);
    }

    boolean allows(Step step) {
        return ((budget / step.unit()) & 15) > 0;
    }

    /** Returns a copy with one {@code step} less in its budget. */
    ModelState spend(Step step) {
        ModelState next = copy();
        next.budget -= step.unit();
        return next;
    }

    int size() {
        return servers.length;
    }

    int all() {
        return (1 << servers.length) - 1;
    }

    ModelServer server(int index) {
        return servers[index];
    }

    ModelServer edit(int index) {
        if (!ServerSets.has(edited, index)) {
            edited |= 1 << index;
            servers[index] = servers[index].copy();
        }
        return servers[index];
    }

    int select(int among, Predicate<ModelServer> test) {
        int selected = 0;
        for (int i : ServerSets.members(among)) {
            selected |= test.test(servers[i]) ? 1 << i : 0;
        }
        return selected;
    }

    /** Takes a server out of its role, and returns it for changes. */
    ModelServer stop(int index) {
        serving = ServerSets.without(serving, index);
        if (index == leader) {
            depose();
        }
        return edit(index);
    }

    void depose() {
        leader = NOBODY;
        serving = 0;
        electedAt = Zxid.ZERO;
        hasAdoptedId = false;
    }

    void createId(ModelServer server) {
        createdIds++;
        server.store(server.provenance.with(new EnsembleId(((long) createdIds << Integer.SIZE) | 1)));
    }

    void append(ModelServer server, boolean isUserWrite) {
        boolean isFirst = server.last.epoch() < server.currentEpoch;
        append(server, isFirst ? Zxid.of(server.currentEpoch, 1) : server.last.next(), isUserWrite);
    }

    void append(ModelServer server, Zxid zxid, boolean isUserWrite) {
        int txn = zxids.length;
        zxids = Arrays.copyOf(zxids, txn + 1);
        zxids[txn] = zxid.value();
        userWrites |= isUserWrite ? 1 << txn : 0;
        server.log |= 1 << txn;
        server.last = zxid;
    }

    Zxid lastOf(int log) {
        return log == 0 ? Zxid.ZERO : new Zxid(zxids[31 - Integer.numberOfLeadingZeros(log)]);
    }

    /** The part of {@code log} that is not after {@code zxid}. */
    int upTo(int log, Zxid zxid) {
        int part = log;
        while (lastOf(part).isAfter(zxid)) {
            part ^= Integer.highestOneBit(part);
        }
        return part;
    }

    void commit(ModelServer server) {
        setAcknowledged(server.history, acknowledged[server.history] | server.log);
    }

    /** Starts a history, which inherits the acknowledged writes that {@code server} has. */
    void branch(ModelServer server) {
        int inherited = acknowledged[server.history] & server.log;
        server.history = acknowledged.length;
        server.parent = 0;
        setAcknowledged(server.history, inherited);
    }

    private void setAcknowledged(int history, int writes) {
        acknowledged = Arrays.copyOf(acknowledged, Math.max(acknowledged.length, history + 1));
        acknowledged[history] = writes;
    }

    void require(Property property, boolean holds) {
        require(property, holds, null);
    }

    /** Like {@link #require(Property, boolean)}, but a failure is a known limit if {@code excuse} is not null. */
    void require(Property property, boolean holds, @Nullable Limit excuse) {
        if (!holds && !hasEnded()) {
            violated = excuse == null ? property : null;
            limit = excuse;
        }
    }

    boolean hasEnded() {
        return violated != null || limit != null;
    }

    @Override
    public String toString() {
        return Arrays.stream(servers).map(server -> "    " + server + "\n").collect(Collectors.joining());
    }
}
