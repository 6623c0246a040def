package io.matriarch.cli.demo;

import io.matriarch.candidate.Candidacy;
import io.matriarch.cli.demo.DemoState.CandidateView;
import io.matriarch.cli.demo.DemoState.ServerView;
import io.matriarch.server.ServerStartException;
import io.matriarch.testkit.TestEnsemble;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * The steps of the demo. Each step waits for the events that prove its result, never for a fixed time, and fails if they do not occur
 * before its timeout.
 */
final class Demo implements AutoCloseable {
    private static final String ELECTION_PATH = "/candidates";
    private static final String NOTE_PATH = "/notes";
    private static final int SESSION_TIMEOUT_MILLIS = 10_000;
    private static final int NOTES = 20;
    private static final long CLOSING_SECONDS = 5;

    /** The time that a blocking call may run past the step's deadline before the step counts as stuck. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final TestEnsemble ensemble;
    private final DemoState happenings;
    private final int servers;
    private final int candidateCount;
    private final Executor listeners;
    private final Map<String, Candidacy> candidates = new LinkedHashMap<>();

    /** The server that each candidate connected to first. */
    private final Map<String, Long> serverOf = new LinkedHashMap<>();

    private volatile int stepNumber;
    private volatile String stepTitle = "";
    private volatile long stepDeadlineNanos;

    Demo(TestEnsemble ensemble, DemoState happenings, int servers, int candidateCount, Executor listeners) {
        this.ensemble = ensemble;
        this.happenings = happenings;
        this.servers = servers;
        this.candidateCount = candidateCount;
        this.listeners = listeners;
    }

    /** Runs the steps in order and stops at the first failure. */
    Summary run() throws StepFailedException, InterruptedException, IOException {
        try {
            return runSteps();
        } catch (KeeperException e) {
            throw failure("a client request failed: " + e.getMessage());
        } catch (ServerStartException e) {
            throw failure("a server cannot start: " + e.getMessage());
        }
    }

    private Summary runSteps() throws StepFailedException, InterruptedException, IOException, KeeperException {
        long begunNanos = System.nanoTime();
        Summary.ServerElection first = electServer();
        electCandidate(first.leader());
        endCandidateInTheMiddle();
        Handover handover = endLeadingCandidate();
        Failover failover = loseServer(first.leader());
        return new Summary(
                first,
                failover.election,
                failover.firstWriteMillis,
                handover.from,
                handover.to,
                handover.millis,
                failover.sessionsKept,
                failover.znodes,
                millisSince(begunNanos));
    }

    /** Returns whether the current step is still blocked in a call well after its deadline. */
    boolean isOverdue() {
        return stepNumber > 0 && System.nanoTime() - stepDeadlineNanos > GRACE_NANOS;
    }

    /** Creates a failure for the current step. */
    StepFailedException failure(String what) {
        return new StepFailedException(stepNumber, stepTitle, what);
    }

    // --- 1: servers elect a leader -----------------------------------------------------------------------------------

    private Summary.ServerElection electServer() throws StepFailedException, InterruptedException {
        int quorum = servers / 2 + 1;
        step("Servers start one by one and elect a leader", 20_000);
        for (long sid = 1; sid < quorum; sid++) {
            long starting = sid;
            note("starts server " + sid);
            ensemble.server(sid).start();
            await("server " + sid + " starts an election", () -> happenings.server(starting).lookingSinceNanos != 0);
        }
        note("starts server " + quorum + ", which completes a quorum (" + quorum + " of " + servers + ")");
        ensemble.server(quorum).start();
        long leader = awaitLeader("server " + quorum + " leads", 0, quorum);
        ServerView view = happenings.server(leader);
        check("the server with the highest id leads, because all logs are empty", leader == quorum);
        double millis = millisBetween(happenings.server(quorum).lookingSinceNanos, view.establishedNanos);
        passed("server " + leader + " leads epoch " + view.ledEpoch + ", " + roundMillis(millis)
                + " after it started the election");
        for (long sid = quorum + 1L; sid <= servers; sid++) {
            long joining = sid;
            note("starts server " + sid);
            ensemble.server(sid).start();
            await("server " + sid + " joins the leader", () -> isFollowing(joining, leader));
        }
        check("the leader has not changed", isSame(leader, happenings.leader()));
        passed(range(quorum + 1, servers) + " joined the existing leader without a new election");
        return new Summary.ServerElection(leader, view.ledEpoch, millis);
    }

    // --- 2: candidates elect a leader --------------------------------------------------------------------------------

    private void electCandidate(long leader) throws StepFailedException, InterruptedException {
        step("Candidates (ZooKeeper clients) elect a leader among themselves", 20_000);
        note("each creates an ephemeral sequential znode in " + ELECTION_PATH + "; the lowest leads");
        for (int i = 0; i < candidateCount; i++) {
            String name = candidateName(i);
            // The second candidate will be the leader when the leading server is killed. Connect it to that server.
            long server = (leader - 2 + i + servers) % servers + 1;
            serverOf.put(name, server);
            candidates.put(name, startCandidate(name, server));
            // Start the candidates one at a time, so that their names are in the same order as their znodes.
            await("candidate " + name + " has created its znode", () -> happenings.candidate(name).path != null);
        }
        awaitOrder("each candidate watches only its predecessor");
        List<String> names = List.copyOf(candidates.keySet());
        passed("candidate " + names.get(0) + " leads; each of " + range(names, 1) + " watches only its predecessor");
    }

    private Candidacy startCandidate(String name, long server) {
        return Candidacy.builder(ensemble.connectString(), ELECTION_PATH)
                .shutdownHook(false)
                .ownWitness(false) // the servers end with this process
                .hosts(() -> OrderedHostProvider.from(ensemble, server))
                .sessionTimeout(Duration.ofMillis(SESSION_TIMEOUT_MILLIS))
                .content("candidate " + name)
                .executor(listeners)
                .listener(event -> happenings.report(new DemoEvent.CandidateTold(name, event)))
                .start();
    }

    // --- 3: candidates leave -----------------------------------------------------------------------------------------

    private void endCandidateInTheMiddle() throws StepFailedException, InterruptedException {
        step("A waiting candidate leaves, then the leading candidate leaves", 20_000);
        List<String> names = List.copyOf(candidates.keySet());
        int middle = names.size() / 2;
        end(names.get(middle));
        awaitOrder("the next candidate watches its new predecessor");
        String before = names.get(middle - 1);
        passed(
                middle + 1 < names.size()
                        ? "candidate " + names.get(middle + 1) + " now watches " + before + "; " + names.get(0)
                                + " still leads and was not notified"
                        : before + " is now last in the queue");
    }

    private record Handover(String from, String to, double millis) {}

    private Handover endLeadingCandidate() throws StepFailedException, InterruptedException {
        String from = candidates.keySet().iterator().next();
        long endedNanos = System.nanoTime();
        end(from);
        String to = candidates.keySet().iterator().next();
        awaitOrder("candidate " + to + " leads");
        double millis = millisBetween(endedNanos, happenings.candidate(to).leadingSinceNanos);
        passed("candidate " + to + " leads, " + roundMillis(millis) + " after " + from + " started to leave");
        return new Handover(from, to, millis);
    }

    private void end(String name) throws StepFailedException, InterruptedException {
        note("stops candidate " + name);
        Candidacy ended = candidates.remove(name);
        if (ended != null) {
            ended.close();
        }
        await("candidate " + name + " is closed", () -> happenings.candidate(name).isClosed);
    }

    // --- 4: the leading server is killed and restarted -------------------------------------------------------------

    private record Failover(Summary.ServerElection election, double firstWriteMillis, int sessionsKept, int znodes) {}

    private Failover loseServer(long oldLeader)
            throws StepFailedException, InterruptedException, IOException, KeeperException {
        step("The leading server is killed and restarted", 60_000);
        long witness = oldLeader == 1 ? 2 : 1;
        try (DemoClient onlooker = new DemoClient(ensemble.server(witness).connectString(), SESSION_TIMEOUT_MILLIS)) {
            onlooker.createParent(NOTE_PATH);
            onlooker.create(NOTE_PATH + "/before-", NOTES);
            note("a client wrote " + NOTES + " znodes through server " + witness);

            long oldEpoch = happenings.server(oldLeader).ledEpoch;
            note("kills server " + oldLeader + ": its connections close without a clean shutdown");
            long stoppedNanos = System.nanoTime();
            ensemble.kill(oldLeader);
            happenings.stopped(oldLeader);
            long leader = awaitLeader("another server leads", oldEpoch, servers / 2 + 1);
            onlooker.writeOnce(NOTE_PATH, stepDeadlineNanos);
            double firstWriteMillis = millisSince(stoppedNanos);
            ServerView view = happenings.server(leader);
            double millis = millisBetween(stoppedNanos, view.establishedNanos);
            passed("server " + leader + " leads epoch " + view.ledEpoch + ", " + roundMillis(millis)
                    + " after the kill; first write after " + roundMillis(firstWriteMillis));

            await("every candidate has reconnected", () -> isEveryCandidateConnected(oldLeader));
            checkCandidatesUnmoved();
            String leading = candidates.keySet().iterator().next();
            passed("no session was lost; candidate " + leading + " reconnected and never stepped down");

            onlooker.create(NOTE_PATH + "/while-down-", NOTES);
            int znodes = bringBack(oldLeader, leader, onlooker);
            return new Failover(
                    new Summary.ServerElection(leader, view.ledEpoch, millis),
                    firstWriteMillis,
                    candidates.size() + 1,
                    znodes);
        }
    }

    /** A candidate that used the server {@code lost} must have reconnected, because it may not have noticed the failure yet. */
    private boolean isEveryCandidateConnected(long lost) {
        return candidates.keySet().stream().allMatch(name -> {
            CandidateView view = happenings.candidate(name);
            return view.isConnected && (!isSame(serverOf.get(name), lost) || view.timesConnected > 1);
        });
    }

    private void checkCandidatesUnmoved() throws StepFailedException {
        String leading = candidates.keySet().iterator().next();
        for (String name : candidates.keySet()) {
            CandidateView view = happenings.candidate(name);
            check("candidate " + name + " kept its session", view.sessionsLost == 0);
            check("candidate " + name + " kept its role", view.isLeading == name.equals(leading));
        }
        check("candidate " + leading + " never stepped down", happenings.candidate(leading).timesSteppedDown == 0);
    }

    private int bringBack(long sid, long leader, DemoClient onlooker)
            throws StepFailedException, InterruptedException, IOException, KeeperException {
        note("wrote " + NOTES + " more znodes while server " + sid + " was down; restarts it");
        ensemble.server(sid).start();
        await("server " + sid + " follows server " + leader, () -> isFollowing(sid, leader));
        try (DemoClient returned = new DemoClient(ensemble.server(sid).connectString(), SESSION_TIMEOUT_MILLIS)) {
            Map<String, Stat> expected = onlooker.tree();
            Map<String, Stat> before;
            Map<String, Stat> found;
            // The leading candidate records itself in the background, so compare only reads that no write has
            // separated.
            do {
                before = expected;
                returned.syncWith(NOTE_PATH);
                found = returned.tree();
                onlooker.syncWith(NOTE_PATH);
                expected = onlooker.tree();
            } while (!expected.equals(before) && System.nanoTime() - stepDeadlineNanos < 0);
            check(difference(expected, found), expected.equals(found));
            passed("server " + sid + " follows and has all " + found.size() + " znodes with identical metadata");
            return found.size();
        }
    }

    private static String difference(Map<String, Stat> expected, Map<String, Stat> found) {
        List<String> wrong = new ArrayList<>();
        expected.forEach((path, stat) -> {
            if (!stat.equals(found.get(path))) {
                wrong.add(path);
            }
        });
        found.keySet().stream().filter(path -> !expected.containsKey(path)).forEach(wrong::add);
        return "the restarted server has every znode, but these differ: " + wrong;
    }

    // --- helpers ---------------------------------------------------------------------------------------------------

    private void step(String title, long boundMillis) {
        int number = stepNumber + 1;
        stepTitle = title;
        stepDeadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(boundMillis);
        stepNumber = number;
        happenings.report(new DemoEvent.StepBegun(number, title, boundMillis));
    }

    private void await(String what, BooleanSupplier condition) throws StepFailedException, InterruptedException {
        if (!happenings.await(stepDeadlineNanos, condition)) {
            throw failure("timed out waiting until " + what);
        }
    }

    private void check(String what, boolean isTrue) throws StepFailedException {
        if (!isTrue) {
            throw failure("expected: " + what);
        }
    }

    private void note(String text) {
        happenings.report(new DemoEvent.Noted(text));
    }

    private void passed(String what) {
        happenings.report(new DemoEvent.CameTrue(what));
    }

    /** Waits until a leader is established in an epoch after {@code epoch} and at least {@code serving} servers are serving. */
    private long awaitLeader(String what, long epoch, int serving) throws StepFailedException, InterruptedException {
        await(what, () -> {
            Long leader = happenings.leader();
            return leader != null && happenings.server(leader).ledEpoch > epoch && countServing(leader) >= serving;
        });
        Long leader = happenings.leader();
        check(what, leader != null);
        return leader == null ? 0 : leader;
    }

    private long countServing(long leader) {
        long count = 0;
        for (long sid = 1; sid <= servers; sid++) {
            if (sid == leader || isFollowing(sid, leader)) {
                count++;
            }
        }
        return count;
    }

    private boolean isFollowing(long sid, long leader) {
        ServerView view = happenings.server(sid);
        return view.isServing && view.leader == leader;
    }

    /** Waits until the first candidate leads and every other candidate watches its predecessor. */
    private void awaitOrder(String what) throws StepFailedException, InterruptedException {
        await(what, () -> {
            String before = null;
            for (String name : candidates.keySet()) {
                CandidateView view = happenings.candidate(name);
                boolean isInPlace = before == null
                        ? view.isLeading
                        : !view.isLeading && isSame(happenings.candidate(before).path, view.predecessor);
                if (!isInPlace) {
                    return false;
                }
                before = name;
            }
            return true;
        });
    }

    private static boolean isSame(@Nullable Object a, @Nullable Object b) {
        return a != null && a.equals(b);
    }

    /** Returns A to Z, then A1, B1 and so on. */
    private static String candidateName(int index) {
        String letter = String.valueOf((char) ('A' + index % 26));
        return index < 26 ? letter : letter + index / 26;
    }

    private static String range(int from, int to) {
        return from == to ? "server " + from : "servers " + from + " to " + to;
    }

    private static String range(List<String> names, int from) {
        return names.get(from) + " to " + names.get(names.size() - 1);
    }

    private static double millisBetween(long fromNanos, long toNanos) {
        return (toNanos - fromNanos) / 1e6;
    }

    private static double millisSince(long fromNanos) {
        return millisBetween(fromNanos, System.nanoTime());
    }

    private static String roundMillis(double millis) {
        return Math.round(millis) + " ms";
    }

    /** Closes the remaining candidates. The caller closes the ensemble. */
    @Override
    public void close() {
        CompletableFuture<?>[] ended =
                candidates.values().stream().map(Candidacy::closeAsync).toArray(CompletableFuture<?>[]::new);
        CompletableFuture.allOf(ended)
                .completeOnTimeout(null, CLOSING_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
