package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.internal.concurrent.Deadline;
import io.matriarch.candidate.internal.znode.Contenders;
import io.matriarch.candidate.internal.znode.ZnodeNaming;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException.Code;
import org.jspecify.annotations.Nullable;

/**
 * A model of an ensemble and of candidates at it, for searching all that can happen between them. Requests and answers
 * travel in order per connection and take as long as the test chooses; connections break with requests in flight, of
 * which any number may still be carried out; processes pause; sessions expire as early as the ensemble may let them.
 *
 * <p>After each move {@link #check} demands that at most one candidate holds a leadership.
 */
final class ElectionWorld {
    static final int TIMEOUT_MILLIS = 8000;

    /** The witnesses that close the sessions of processes that have died. */
    enum Witnesses {
        /** Nobody: they end by their timeouts. */
        NONE,
        /** As they are: told by the kernel that the process has ended. */
        SURE,
        /** Broken: they take a process for dead that is paused. */
        HASTY
    }

    /** One thing that can happen now, and how often it should be chosen against others. Its name is built only for a failure. */
    record Move(long number, String text, int weight, Runnable run) {
        @Override
        public String toString() {
            return number + text;
        }
    }

    private record Node(long czxid, long session) {}

    /** @param isJoin whether the request is part of a {@link CampaignEffect.CreateAndList} */
    private record Request(CampaignEffect effect, boolean isJoin) {}

    private final List<Candidate> candidates = new ArrayList<>();
    private final TreeMap<String, Node> nodes = new TreeMap<>();

    private final long shortestLifeNanos;
    private final long tickMillis;
    private final boolean isCoarse;
    private final boolean hasHandovers;
    private final Witnesses witnesses;
    private final boolean hasLocks;

    private long nowNanos = 1;
    private long sequence;
    private long sessions = 0x100;
    private long zxid = 0x1000;
    private long highestToken;
    private int grants;
    private int readyGrants;
    private int pipelinedGrants;

    /**
     * @param shortestLifeMillis how long after a session's last sign of life it may expire at the earliest
     * @param tickMillis how much time passes at once
     * @param isCoarse whether a candidate that is scheduled runs until it has to wait for time
     * @param hasHandovers whether candidates have priorities and leaders step aside for one another
     * @param witnesses whether processes die, too, and what follows
     */
    ElectionWorld(
            int candidates,
            long shortestLifeMillis,
            long tickMillis,
            boolean isCoarse,
            boolean hasHandovers,
            Witnesses witnesses) {
        this(candidates, shortestLifeMillis, tickMillis, isCoarse, hasHandovers, witnesses, false);
    }

    /** @param hasLocks whether each candidate acquires one lock after another, with {@link Pipelining} */
    ElectionWorld(
            int candidates,
            long shortestLifeMillis,
            long tickMillis,
            boolean isCoarse,
            boolean hasHandovers,
            Witnesses witnesses,
            boolean hasLocks) {
        this.hasLocks = hasLocks;
        this.witnesses = witnesses;
        this.isCoarse = isCoarse;
        this.hasHandovers = hasHandovers;
        this.tickMillis = tickMillis;
        this.shortestLifeNanos = TimeUnit.MILLISECONDS.toNanos(shortestLifeMillis);
        for (int i = 0; i < candidates; i++) {
            this.candidates.add(new Candidate(i));
        }
    }

    int grants() {
        return grants;
    }

    /** Grants that waited for no confirmation, because one was ready. */
    int readyGrants() {
        return readyGrants;
    }

    /** Grants whose only confirmation was sent with their create. */
    int pipelinedGrants() {
        return pipelinedGrants;
    }

    /** All that can happen now, always in the same order. */
    List<Move> moves() {
        List<Move> moves = new ArrayList<>();
        for (Candidate candidate : candidates) {
            candidate.addMoves(moves);
        }
        moves.add(new Move(tickMillis, " ms pass", 4, () -> pass(tickMillis)));
        return moves;
    }

    private void pass(long millis) {
        nowNanos += TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** Throws AssertionError if two lead, a token fell, or a session has two znodes. */
    void check() {
        // Runs tens of millions of times, so it uses no streams.
        int count = 0;
        long[] owners = new long[nodes.size()];
        for (Node node : nodes.values()) {
            for (int i = 0; i < count; i++) {
                if (owners[i] == node.session()) {
                    throw new AssertionError("a session has two znodes: " + nodes);
                }
            }
            owners[count++] = node.session();
        }
        if (leaders() > 1) {
            throw new AssertionError("two lead: " + nodes);
        }
    }

    private int leaders() {
        int leaders = 0;
        for (Candidate candidate : candidates) {
            leaders += candidate.isLeading() ? 1 : 0;
        }
        return leaders;
    }

    /** Connects all candidates, lets everything arrive, and says whether exactly one leads in the end. */
    boolean heals() {
        for (int round = 0; round < 200; round++) {
            for (Candidate candidate : candidates) {
                candidate.settle();
                check();
            }
            pass(round % 10 == 9 ? 500 : 1);
            if (round > 60 && leaders() == 1) {
                return true;
            }
        }
        return false;
    }

    private final class Candidate {
        private final int number;
        private Campaign campaign;
        private final Deque<Request> inFlight = new ArrayDeque<>();

        /** The events that the client has yet to deliver; a paused process takes nothing. */
        private final Deque<CampaignEvent> arrived = new ArrayDeque<>();

        private final List<String> watches = new ArrayList<>();
        private long uuids;
        private long session;
        private long lastHeartbeatNanos;
        private boolean isConnected;
        private boolean isPaused;
        private boolean hasSentConfirmation;

        /** Whether the confirmation of the last {@link CampaignEffect.CreateAndList} was committed. */
        private boolean isJoinConfirmed;

        /** The session ended, and the process has not heard of it yet; it opens another once it has. */
        private boolean isExpiryPending;

        Candidate(int number) {
            this.number = number;
            campaign = newCampaign();
        }

        private Campaign newCampaign() {
            return new Campaign(
                    new CampaignSettings(
                            "/race",
                            ZnodeNaming.CANDIDATE,
                            hasHandovers ? number : 0,
                            number == 1 && !hasLocks,
                            hasLocks ? CampaignGoal.LEAD_ONCE : CampaignGoal.LEAD,
                            false,
                            CampaignSettings.ALL,
                            "",
                            null,
                            hasLocks),
                    () -> new UUID(number, ++uuids),
                    () -> nowNanos);
        }

        boolean isLeading() {
            Lease lease = campaign.lease();
            return lease != null && lease.isCurrent();
        }

        void addMoves(List<Move> moves) {
            if (witnesses != Witnesses.NONE) {
                moves.add(new Move(number, " is killed", 1, this::die));
            }
            if (witnesses == Witnesses.HASTY && isPaused && session != 0) {
                moves.add(new Move(number, "'s witness closes its session", 5, this::expire));
            }
            if (!isConnected && !isExpiryPending) {
                moves.add(new Move(number, " connects", 10, this::connect));
            } else if (isConnected) {
                if (!inFlight.isEmpty() && !isCoarse) {
                    moves.add(new Move(number, "'s request is carried out", 15, this::applyRequest));
                }
                moves.add(new Move(number, " is cut off", 1, this::cutOff));
                if (!inFlight.isEmpty()) {
                    moves.add(new Move(number, " is cut off behind its request", 1, () -> {
                        applyRequest();
                        cutOff();
                    }));
                }
            }
            if (isCoarse && !isPaused && (!arrived.isEmpty() || !inFlight.isEmpty() || isDue())) {
                moves.add(new Move(number, " gets on", 1, this::runUntilIdle));
            } else if (!isPaused && (!arrived.isEmpty() || isDue())) {
                moves.add(new Move(number, " goes on", 15, this::handleNext));
            }
            moves.add(new Move(number, (isPaused ? " wakes" : " is paused"), 1, () -> isPaused = !isPaused));
            if (session != 0 && nowNanos - lastHeartbeatNanos >= shortestLifeNanos) {
                moves.add(new Move(number, "'s session expires", 10, this::expire));
            }
            if (!isPaused && isLeading()) {
                moves.add(new Move(
                        number,
                        " resigns",
                        1,
                        () -> step(new CampaignEvent.ResignRequested(TimeUnit.SECONDS.toNanos(1)))));
            }
            if (hasHandovers && !isPaused && isLeading() && nodes.size() > 1) {
                moves.add(new Move(
                        number, " steps aside", 1, () -> step(new CampaignEvent.StepAsideRequested(lastInQueue()))));
                moves.add(new Move(
                        number, " hands over", 1, () -> step(new CampaignEvent.HandoverRequested(1, lastInQueue()))));
            }
        }

        private boolean isDue() {
            return campaign.deadlineNanos() != Deadline.NEVER && nowNanos - campaign.deadlineNanos() >= 0;
        }

        void settle() {
            isPaused = false;
            runUntilIdle();
            if (!isConnected) {
                connect();
            }
            runUntilIdle();
        }

        private void runUntilIdle() {
            while (!arrived.isEmpty() || !inFlight.isEmpty() || isDue()) {
                if (!inFlight.isEmpty()) {
                    applyRequest();
                } else {
                    handleNext();
                }
                check();
            }
        }

        private void connect() {
            isConnected = true;
            if (session == 0) {
                session = ++sessions;
            }
            lastHeartbeatNanos = nowNanos;
            arrived.add(new CampaignEvent.Connected(session, TIMEOUT_MILLIS));
        }

        private void cutOff() {
            isConnected = false;
            for (Request request : inFlight) {
                CampaignEvent lost = answer(request, Code.CONNECTIONLOSS);
                if (lost != null) {
                    arrived.add(lost);
                }
            }
            inFlight.clear();
            arrived.add(new CampaignEvent.Disconnected());
        }

        private void expire() {
            long ended = session;
            session = 0;
            isExpiryPending = true;
            if (isConnected) {
                cutOff();
            }
            watches.clear();
            // Told only after the client has connected again and was refused; here, when the process gets to it.
            arrived.add(new CampaignEvent.SessionExpired());
            List.copyOf(nodes.keySet()).forEach(path -> {
                if (nodes.get(path).session() == ended) {
                    delete(path);
                }
            });
        }

        /** Some of what it sent may still arrive; then its witness closes the session, and it is started again. */
        private void die() {
            if (!inFlight.isEmpty()) {
                applyRequest();
            }
            if (session != 0) {
                expire();
            }
            isConnected = false;
            isPaused = false;
            isExpiryPending = false;
            inFlight.clear();
            arrived.clear();
            campaign = newCampaign();
        }

        private void handleNext() {
            CampaignEvent event = arrived.poll();
            if (event instanceof CampaignEvent.SessionExpired) {
                isExpiryPending = false;
            }
            step(event == null ? new CampaignEvent.TimePassed() : event);
        }

        private void step(CampaignEvent event) {
            for (CampaignEffect effect : List.copyOf(campaign.step(nowNanos, event))) {
                if (effect instanceof CampaignEffect.Notify tell) {
                    if (tell.event() instanceof CandidacyEvent.Leading leading) {
                        granted(leading.leadership());
                        readyGrants += event instanceof CampaignEvent.Confirmed ? 0 : 1;
                        pipelinedGrants += hasSentConfirmation ? 0 : 1;
                        if (hasLocks) {
                            arrived.add(new CampaignEvent.WatchRequested());
                        }
                    }
                } else if (effect instanceof CampaignEffect.CreateAndList e) {
                    send(new Request(new CampaignEffect.CreateNode(e.generation(), e.pathPrefix()), true));
                    send(new Request(new CampaignEffect.Confirm(e.generation(), "/race"), true));
                    send(new Request(new CampaignEffect.ListCandidates(e.generation(), false), true));
                } else if (!(effect instanceof CampaignEffect.Finish)) {
                    hasSentConfirmation |= effect instanceof CampaignEffect.Confirm;
                    send(new Request(effect, false));
                }
            }
            if (hasLocks && campaign.isFinished()) {
                startNextLock();
            }
        }

        /** The new campaign gets none of the replies to the old one. */
        private void startNextLock() {
            campaign = newCampaign();
            hasSentConfirmation = false;
            inFlight.clear();
            arrived.clear();
            isExpiryPending = false;
            if (isConnected) {
                arrived.add(new CampaignEvent.Connected(session, TIMEOUT_MILLIS));
            }
        }

        private void granted(Leadership leadership) {
            grants++;
            if (leadership.fencingToken() < highestToken) {
                throw new AssertionError("a token fell");
            }
            highestToken = leadership.fencingToken();
        }

        private void send(Request request) {
            if (isConnected) {
                inFlight.add(request);
                return;
            }
            CampaignEvent lost = answer(request, Code.CONNECTIONLOSS);
            if (lost != null) {
                arrived.add(lost);
            }
        }

        /** The first request in flight reaches the ensemble, and its answer the client. */
        private void applyRequest() {
            Request request = inFlight.remove();
            if (session != 0) {
                lastHeartbeatNanos = nowNanos;
            }
            CampaignEvent answer = answer(request, Code.OK);
            if (answer != null) {
                arrived.add(answer);
            }
        }

        private @Nullable CampaignEvent answer(Request request, Code code) {
            if (request.isJoin() && request.effect() instanceof CampaignEffect.Confirm) {
                isJoinConfirmed = code == Code.OK;
                return null;
            }
            CampaignEvent event = answer(request.effect(), code);
            if (request.isJoin() && event instanceof CampaignEvent.NodeCreated e && code == Code.OK) {
                return new CampaignEvent.NodeCreated(e.generation(), code, e.path(), session, zxid);
            }
            return request.isJoin() && event instanceof CampaignEvent.Listed e
                    ? new CampaignEvent.Listed(e.generation(), code, e.names(), isJoinConfirmed)
                    : event;
        }

        private @Nullable CampaignEvent answer(CampaignEffect effect, Code code) {
            boolean isDone = code == Code.OK;
            if (effect instanceof CampaignEffect.CreateNode e) {
                if (isDone) {
                    String path = e.pathPrefix()
                            + Long.toString(10_000_000_000L + sequence++).substring(1);
                    nodes.put(path, new Node(++zxid, session));
                    return new CampaignEvent.NodeCreated(e.generation(), code, path);
                }
                return new CampaignEvent.NodeCreated(e.generation(), code, null);
            } else if (effect instanceof CampaignEffect.ListCandidates e) {
                List<String> names = nodes.keySet().stream()
                        .map(path -> path.substring(path.lastIndexOf('/') + 1))
                        .toList();
                return new CampaignEvent.Listed(e.generation(), code, isDone ? names : List.of());
            } else if (effect instanceof CampaignEffect.ReadOwnNode e) {
                Node node = isDone ? read(e.path()) : null;
                return new CampaignEvent.OwnNodeRead(
                        e.generation(),
                        isDone && node == null ? Code.NONODE : code,
                        node == null ? 0 : node.session(),
                        node == null ? 0 : node.czxid());
            } else if (effect instanceof CampaignEffect.ReadPredecessor e) {
                Node node = isDone ? read(e.path()) : null;
                return new CampaignEvent.PredecessorRead(e.generation(), isDone && node == null ? Code.NONODE : code);
            } else if (effect instanceof CampaignEffect.Confirm e) {
                return new CampaignEvent.Confirmed(
                        e.generation(), isDone && !nodes.containsKey(e.path()) ? Code.NONODE : code);
            } else if (effect instanceof CampaignEffect.Yield e) {
                boolean isWhole =
                        nodes.containsKey(e.successor()) && nodes.keySet().containsAll(e.paths());
                if (isDone && isWhole) {
                    e.paths().forEach(ElectionWorld.this::delete);
                }
                return new CampaignEvent.Yielded(e.generation(), isDone && !isWhole ? Code.NONODE : code);
            } else if (effect instanceof CampaignEffect.Withdraw e) {
                if (isDone) {
                    delete(e.path());
                }
                return new CampaignEvent.Withdrawn(e.generation(), code);
            }
            return null;
        }

        private @Nullable Node read(String path) {
            Node node = nodes.get(path);
            if (node != null) {
                watches.add(path);
            }
            return node;
        }
    }

    private String lastInQueue() {
        List<String> names = nodes.keySet().stream()
                .map(path -> path.substring(path.lastIndexOf('/') + 1))
                .toList();
        List<String> inOrder = Contenders.of(names).names();
        return inOrder.get(inOrder.size() - 1);
    }

    private void delete(String path) {
        if (nodes.remove(path) == null) {
            return;
        }
        for (Candidate candidate : candidates) {
            if (candidate.watches.remove(path)) {
                // A disconnected client is notified when it reconnects.
                candidate.arrived.add(new CampaignEvent.NodeChanged(path));
            }
        }
    }
}
