package io.matriarch.console.candidates;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.matriarch.console.request.ReadLimit;
import io.matriarch.wire.ZnodePath;
import io.matriarch.wire.text.Hex;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/** Finds leader elections among clients in the tree, and records the leaders that this process observes. */
public final class Candidates {
    /** The search is breadth-first, so only the top levels of a larger tree are searched. */
    private static final int MAX_SEARCHED = 3000;

    private static final int MAX_CHILDREN = 200;
    private static final int MAX_ELECTIONS = 100;
    private static final int MAX_LEADERSHIPS = 200;
    private static final long SEARCH_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final JsonMapper mapper = new JsonMapper();
    /** Search results by session id, because ACLs give each caller a different view. */
    private final Map<Long, Found> found = new HashMap<>();

    private final Map<String, Deque<LeaderTerm>> leaderships = new LinkedHashMap<>();

    private record Found(List<String> paths, boolean isWhole, long atNanos) {}

    /** The period in which a candidate was observed as the leader. */
    private record LeaderTerm(String name, String session, long fromMillis, long toMillis) {}

    /** Returns all elections that {@code client} can read. */
    public ObjectNode list(ZooKeeper client) throws KeeperException, InterruptedException {
        Found here = search(client);
        ObjectNode root = mapper.createObjectNode().put("complete", here.isWhole());
        ArrayNode elections = root.putArray("elections");
        long dataBytes = 0;
        for (String path : here.paths()) {
            CandidateQueue line = lineOrNull(client, path);
            if (line != null && line.isElection()) {
                dataBytes += line.all().get(0).data().length();
                if (dataBytes > ReadLimit.MAX_DATA_BYTES && !elections.isEmpty()) {
                    return root.put("complete", false);
                }
                one(elections.addObject(), line);
            }
        }
        return root;
    }

    /** Returns the election at {@code path}, even if it has no candidates. */
    public ObjectNode at(ZooKeeper client, String path) throws KeeperException, InterruptedException {
        CandidateQueue line = CandidateQueue.read(client, path);
        ObjectNode node = mapper.createObjectNode();
        one(node, line);
        line.into(node.putArray("line"));
        return node;
    }

    private void one(ObjectNode node, CandidateQueue line) {
        note(line);
        CandidateQueue.Candidate leader = line.leader();
        node.put("path", line.path()).put("candidates", line.size());
        if (leader == null) {
            node.putNull("leader");
        } else {
            line.into(node.putObject("leader"), leader);
        }
        ArrayNode seen = node.putArray("reigns");
        synchronized (leaderships) {
            for (LeaderTerm leadership : leaderships.getOrDefault(line.path(), new ArrayDeque<>())) {
                seen.addObject()
                        .put("name", leadership.name())
                        .put("session", leadership.session())
                        .put("fromMillis", leadership.fromMillis())
                        .put("toMillis", leadership.toMillis());
            }
        }
    }

    private void note(CandidateQueue line) {
        CandidateQueue.Candidate leader = line.leader();
        long now = System.currentTimeMillis();
        synchronized (leaderships) {
            if (leader == null || (!leaderships.containsKey(line.path()) && leaderships.size() >= MAX_ELECTIONS)) {
                return;
            }
            Deque<LeaderTerm> past = leaderships.computeIfAbsent(line.path(), none -> new ArrayDeque<>());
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

    /** Polls the known elections, so that leader changes are recorded between API requests. */
    public void poll(ZooKeeper client) throws InterruptedException, KeeperException {
        List<String> paths;
        synchronized (leaderships) {
            paths = List.copyOf(leaderships.keySet());
        }
        for (String path : paths) {
            CandidateQueue line = lineOrNull(client, path);
            if (line != null) {
                note(line);
            }
        }
    }

    public boolean isEmpty() {
        synchronized (leaderships) {
            return leaderships.isEmpty();
        }
    }

    private static @Nullable CandidateQueue lineOrNull(ZooKeeper client, String path)
            throws KeeperException, InterruptedException {
        try {
            return CandidateQueue.readLeader(client, path);
        } catch (KeeperException.NoNodeException | KeeperException.NoAuthException e) {
            return null;
        }
    }

    // --- search ---

    private Found search(ZooKeeper client) throws KeeperException {
        long id = client.getSessionId();
        synchronized (found) {
            found.values().removeIf(old -> System.nanoTime() - old.atNanos() > SEARCH_NANOS);
            Found known = found.get(id);
            if (known != null) {
                return known;
            }
        }
        List<String> elections = new ArrayList<>();
        Deque<String> waiting = new ArrayDeque<>(List.of("/"));
        int searched = 0;
        boolean[] isWhole = {true};
        while (!waiting.isEmpty() && searched < MAX_SEARCHED && elections.size() < MAX_ELECTIONS) {
            Map<String, CompletableFuture<Children>> asked = new LinkedHashMap<>();
            while (!waiting.isEmpty() && asked.size() < 200) {
                String path = waiting.remove();
                asked.put(path, children(client, path));
            }
            searched += asked.size();
            for (CompletableFuture<Children> answer : asked.values()) {
                answer.join().requireResponse();
            }
            asked.forEach((path, answer) -> {
                Children children = answer.join();
                if (children.areCandidates()) {
                    elections.add(path);
                }
                // Search only the first children of a large parent, whose children are usually alike.
                isWhole[0] &= children.count() <= MAX_CHILDREN;
                children.first().stream()
                        // More than this is never searched. What remains in the queue marks the result as incomplete.
                        .limit(waiting.size() > MAX_SEARCHED ? 0 : MAX_CHILDREN)
                        .map(name -> ZnodePath.childOf(path, name))
                        .filter(child -> !child.equals("/zookeeper"))
                        .forEach(waiting::add);
            });
        }
        Found here = new Found(List.copyOf(elections), waiting.isEmpty() && isWhole[0], System.nanoTime());
        synchronized (found) {
            found.put(id, here);
        }
        return here;
    }

    /**
     * The part of a list of children that the search needs, so that it does not hold hundreds of long lists at once.
     *
     * @param count the number of children that are not named like candidates
     * @param first the first of those
     */
    private record Children(Code code, boolean areCandidates, int count, List<String> first) {
        static Children of(Code code, List<String> names) {
            Set<String> candidates = Set.copyOf(CandidateQueue.order(names));
            return new Children(
                    code,
                    !candidates.isEmpty(),
                    names.size() - candidates.size(),
                    names.stream()
                            .filter(name -> !candidates.contains(name))
                            .sorted()
                            .limit(MAX_CHILDREN)
                            .toList());
        }

        /** An outage must not look like a tree without elections. */
        void requireResponse() throws KeeperException {
            if (code == Code.CONNECTIONLOSS
                    || code == Code.SESSIONEXPIRED
                    || code == Code.AUTHFAILED
                    || code == Code.SESSIONCLOSEDREQUIRESASLAUTH
                    || code == Code.REQUESTTIMEOUT) {
                throw KeeperException.create(code);
            }
        }
    }

    private static CompletableFuture<Children> children(ZooKeeper client, String path) {
        CompletableFuture<Children> found = new CompletableFuture<>();
        client.getChildren(
                path,
                false,
                (code, asked, context, names) ->
                        found.complete(Children.of(Code.get(code), names == null ? List.of() : names)),
                null);
        return found;
    }
}
