package io.matriarch.console.candidates;

import io.matriarch.admin.leader.CandidateZnode;
import io.matriarch.admin.leader.ElectionQueue;
import io.matriarch.admin.leader.ElectionSearch;
import io.matriarch.admin.leader.ElectionState;
import io.matriarch.admin.leader.JobState;
import io.matriarch.admin.leader.RunHistory;
import io.matriarch.console.request.ApiException;
import io.matriarch.console.request.ReadLimit;
import io.matriarch.server.json.Json;
import io.matriarch.wire.text.Hex;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Finds leader elections among clients in the tree, and records the leaders that this process observes. */
public final class Candidates {
    private static final int MAX_SHOWN = 100;
    private static final int SEARCH_LIMIT = 200;
    static final int MAX_ELECTIONS = 100;
    private static final int MAX_LEADERSHIPS = 200;
    private static final long SEARCH_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Search results by session id, because ACLs give each caller a different view. */
    private final Map<Long, Found> found = new HashMap<>();

    private final Map<String, Deque<LeaderTerm>> leaderships = new LinkedHashMap<>();

    /** The keys of {@link #leaderships} that had no readable leader at the last look, longest first. Guarded by that map. */
    private final Set<String> vacant = new LinkedHashSet<>();

    private record Found(ElectionSearch search, List<String> paths, long atNanos) {}

    /** A source of the znodes that have candidates, for a tree that is too large to search. */
    public interface Queues {
        List<String> paths() throws ApiException, InterruptedException;
    }

    /** The period in which a candidate was observed as the leader. */
    private record LeaderTerm(String name, String session, long fromMillis, long toMillis) {}

    /** Returns all elections that {@code client} can read. */
    public ObjectNode list(ZooKeeper client, Queues queues) throws ApiException, KeeperException, InterruptedException {
        Found result = search(client, queues);
        ElectionSearch search = result.search();
        ObjectNode root = Json.MAPPER.createObjectNode().put("complete", search.isComplete());
        ArrayNode elections = root.putArray("elections");
        ArrayNode leaderless = root.putArray("jobsWithoutInstances");
        int unreadable = search.unreadable().size();
        long dataBytes = 0;
        Set<String> listed = new HashSet<>();
        for (String path : result.paths()) {
            try {
                ElectionState state = ElectionState.readOrEmpty(client, path, ElectionQueue.Selection.LEADER, null);
                if (!listed.add(state.queue().path())) {
                    continue; // a job, and then its election
                }
                if (state.queue().isElection()) {
                    dataBytes += state.queue().candidates().get(0).data().length();
                    if (dataBytes > ReadLimit.MAX_DATA_BYTES && !elections.isEmpty()) {
                        root.put("complete", false);
                        break;
                    }
                    RunHistory history = state.job() == null ? null : RunHistory.read(client, state.job(), null);
                    one(elections.addObject(), state, history);
                } else if (state.job() != null) {
                    leaderless.add(state.job().path());
                }
            } catch (KeeperException.NoAuthException e) {
                unreadable++;
            }
        }
        return root.put("unreadable", unreadable);
    }

    /** Returns the election or job at {@code path}, even if it has no candidates. */
    public ObjectNode at(ZooKeeper client, String path) throws KeeperException, InterruptedException {
        ElectionQueue.Selection fitting = (parent, names) ->
                ReadLimit.childrenThatFit(client, parent, names.subList(0, Math.min(names.size(), MAX_SHOWN)));
        ElectionState state = ElectionState.read(client, path, fitting, null);
        ObjectNode node = Json.MAPPER.createObjectNode();
        JobState job = state.job();
        RunHistory history = job == null ? null : RunHistory.read(client, job, null);
        one(node, state, history);
        ArrayNode line = node.putArray("line");
        state.queue().candidates().forEach(candidate -> CandidateJson.into(line.addObject(), candidate));
        if (job != null && history != null) {
            JobSchedule schedule = JobSchedule.read(client, job.path());
            history.addTo(node.withObjectProperty("job")
                    .put("schedule", schedule.text())
                    .put("nextRunMillis", millis(schedule.next()))
                    .put("problem", history.problem())
                    .putArray("runs"));
        }
        return node;
    }

    private static @Nullable Long millis(@Nullable Instant time) {
        // Saturates, because the time may come from a znode's data.
        return time == null ? null : TimeUnit.MILLISECONDS.convert(Duration.between(Instant.EPOCH, time));
    }

    /** Returns the outcome of the latest run that is not in progress, or null if there is none. */
    private static @Nullable String lastOutcome(RunHistory history) {
        return history.problem() != null
                ? "unknown"
                : history.runs().reversed().stream()
                        .map(history::outcome)
                        .filter(outcome -> !outcome.equals("running"))
                        .findFirst()
                        .orElse(null);
    }

    private void one(ObjectNode node, ElectionState state, @Nullable RunHistory history) {
        ElectionQueue line = state.queue();
        CandidateZnode leader = line.leader();
        note(line.path(), leader);
        node.put("path", line.path()).put("candidates", line.names().size());
        if (leader == null) {
            node.putNull("leader");
        } else {
            CandidateJson.into(node.putObject("leader"), leader);
        }
        node.put("leaderSinceMillis", millis(state.leaderSince()))
                .put("stuckSinceMillis", millis(state.stuckSince()))
                .put("next", line.next().orElse(null))
                .put("obstacle", state.obstacle());
        JobState job = state.job();
        if (job != null && history != null) {
            node.putObject("job")
                    .put("path", job.path())
                    .put("pausedSinceMillis", millis(job.pausedSince()))
                    .put("lastOutcome", lastOutcome(history));
        }
        ArrayNode seen = node.putArray("reigns");
        synchronized (leaderships) {
            for (LeaderTerm leadership : leaderships.getOrDefault(line.path(), new ArrayDeque<>())) {
                seen.addObject()
                        .put("name", leadership.name())
                        .put("label", ElectionQueue.labelOfName(leadership.name()))
                        .put("session", leadership.session())
                        .put("fromMillis", leadership.fromMillis())
                        .put("toMillis", leadership.toMillis());
            }
        }
    }

    private void note(String path, @Nullable CandidateZnode leader) {
        long now = System.currentTimeMillis();
        synchronized (leaderships) {
            if (leader == null) {
                if (leaderships.containsKey(path)) {
                    vacant.add(path);
                }
                return;
            }
            if (!leaderships.containsKey(path) && !makeRoom()) {
                return;
            }
            vacant.remove(path);
            Deque<LeaderTerm> past = leaderships.computeIfAbsent(path, none -> new ArrayDeque<>());
            LeaderTerm last = past.peekLast();
            boolean isSame = last != null && last.name().equals(leader.name());
            if (isSame) {
                past.removeLast();
            }
            String session = Hex.of(leader.stat().getEphemeralOwner());
            past.addLast(new LeaderTerm(leader.name(), session, last != null && isSame ? last.fromMillis() : now, now));
            if (past.size() > MAX_LEADERSHIPS) {
                past.removeFirst();
            }
        }
    }

    /** Returns whether another election fits. One without a leader keeps its history until its place is needed. */
    private boolean makeRoom() {
        if (leaderships.size() >= MAX_ELECTIONS && !vacant.isEmpty()) {
            String oldest = vacant.iterator().next();
            vacant.remove(oldest);
            leaderships.remove(oldest);
        }
        return leaderships.size() < MAX_ELECTIONS;
    }

    /** Polls the known elections, so that leader changes are recorded between API requests. */
    public void poll(ZooKeeper client) throws InterruptedException, KeeperException {
        List<String> paths;
        synchronized (leaderships) {
            paths = List.copyOf(leaderships.keySet());
        }
        for (String path : paths) {
            note(path, leaderOrNull(client, path));
        }
    }

    public boolean isEmpty() {
        synchronized (leaderships) {
            return leaderships.isEmpty();
        }
    }

    private static @Nullable CandidateZnode leaderOrNull(ZooKeeper client, String path)
            throws KeeperException, InterruptedException {
        try {
            return ElectionQueue.readLeader(client, path).leader();
        } catch (KeeperException.NoNodeException | KeeperException.NoAuthException e) {
            return null;
        }
    }

    private Found search(ZooKeeper client, Queues queues) throws ApiException, KeeperException, InterruptedException {
        long id = client.getSessionId();
        synchronized (found) {
            found.values().removeIf(old -> System.nanoTime() - old.atNanos() > SEARCH_NANOS);
            Found known = found.get(id);
            if (known != null) {
                return known;
            }
        }
        ElectionSearch search = ElectionSearch.run(client, "/", SEARCH_LIMIT);
        List<String> paths = search.isComplete()
                ? search.paths()
                : Stream.concat(search.paths().stream(), queues.paths().stream())
                        .distinct()
                        .limit(2L * SEARCH_LIMIT)
                        .toList();
        Found result = new Found(search, paths, System.nanoTime());
        synchronized (found) {
            found.put(id, result);
        }
        return result;
    }
}
