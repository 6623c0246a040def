package io.matriarch.console.candidates;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.matriarch.console.request.ReadLimit;
import io.matriarch.console.znode.ZnodeJson;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ZnodePath;
import io.matriarch.wire.text.Hex;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * The candidates of one election, ordered by the sequence numbers in their znode names. All client libraries use this order (CLIENT-20.4).
 *
 * @param all the first candidates, starting with the leader
 * @param size the total number of candidates
 */
public record CandidateQueue(String path, List<Candidate> all, int size) {
    /** The maximum number of candidates to read. */
    private static final int MAX_SHOWN = 100;

    /** Matches the last ten digits. A minus sign counts only if it follows the name's separator (CLIENT-9.3). */
    private static final Pattern NUMBER = Pattern.compile("(?<=[-_])-?\\d{10}$|\\d{10}$");

    /** A candidate's znode. */
    public record Candidate(String name, Bytes data, Stat stat) {}

    private record Place(String name, int number) {}

    /** Parses the sequence number in {@code name}; null if there is none. */
    private static @Nullable Place place(String name) {
        Matcher number = NUMBER.matcher(name);
        long value = number.find() ? Long.parseLong(number.group()) : Long.MAX_VALUE;
        return value == (int) value ? new Place(name, (int) value) : null;
    }

    /** Returns the names that have a sequence number, in election order. */
    static List<String> order(List<String> names) {
        List<Place> places = new ArrayList<>();
        for (String name : names) {
            Place place = place(name);
            if (place != null) {
                places.add(place);
            }
        }
        if (places.isEmpty()) {
            return List.of();
        }
        // Sequence numbers wrap around, so compare their differences.
        int reference = places.get(0).number();
        places.sort(Comparator.comparingInt((Place place) -> place.number() - reference)
                .thenComparing(Place::name));
        return places.stream().map(Place::name).toList();
    }

    /** Reads the first candidates, as many as fit {@link ReadLimit}. */
    static CandidateQueue read(ZooKeeper client, String path) throws KeeperException, InterruptedException {
        List<String> names = order(client.getChildren(path, false));
        List<String> shown =
                ReadLimit.childrenThatFit(client, path, names.subList(0, Math.min(names.size(), MAX_SHOWN)));
        List<Candidate> all = fetch(client, path, shown);
        return all.isEmpty() ? leaderAmong(client, path, names) : new CandidateQueue(path, all, names.size());
    }

    /** Reads the data of the leader only. */
    public static CandidateQueue readLeader(ZooKeeper client, String path)
            throws KeeperException, InterruptedException {
        return leaderAmong(client, path, order(client.getChildren(path, false)));
    }

    private static CandidateQueue leaderAmong(ZooKeeper client, String path, List<String> names)
            throws KeeperException {
        List<Candidate> leader = List.of();
        for (int i = 0; i < Math.min(names.size(), MAX_SHOWN) && leader.isEmpty(); i++) {
            leader = fetch(client, path, names.subList(i, i + 1));
        }
        return new CandidateQueue(path, leader, names.size());
    }

    /**
     * Leaves out the candidates that are gone, and the waiting ones that cannot be read.
     *
     * @throws KeeperException if the first candidate cannot be read, because its successor would pass for the leader
     */
    private static List<Candidate> fetch(ZooKeeper client, String path, List<String> names) throws KeeperException {
        record Response(KeeperException.Code code, @Nullable Candidate candidate) {}
        List<CompletableFuture<Response>> asked = new ArrayList<>();
        for (String name : names) {
            CompletableFuture<Response> found = new CompletableFuture<>();
            client.getData(
                    ZnodePath.childOf(path, name),
                    false,
                    (code, at, context, data, stat) -> found.complete(new Response(
                            KeeperException.Code.get(code),
                            code == KeeperException.Code.OK.intValue()
                                    ? new Candidate(name, data == null ? Bytes.EMPTY : Bytes.wrap(data), stat)
                                    : null)),
                    null);
            asked.add(found);
        }
        List<Candidate> all = new ArrayList<>();
        for (CompletableFuture<Response> one : asked) {
            Response response = one.join();
            if (response.candidate() != null) {
                all.add(response.candidate());
            } else if (all.isEmpty() && response.code() != KeeperException.Code.NONODE) {
                throw KeeperException.create(response.code(), path);
            }
        }
        return all;
    }

    public @Nullable Candidate leader() {
        return all.isEmpty() ? null : all.get(0);
    }

    /** Distinguishes an election from a queue: both use sequential znodes, but candidates are ephemeral. */
    boolean isElection() {
        Candidate first = leader();
        return first != null && first.stat().getEphemeralOwner() > 0;
    }

    void into(ArrayNode list) {
        all.forEach(candidate -> into(list.addObject(), candidate));
    }

    public void into(ObjectNode node, Candidate candidate) {
        node.put("name", candidate.name())
                .put("path", ZnodePath.childOf(path, candidate.name()))
                .put("session", Hex.of(candidate.stat().getEphemeralOwner()))
                .put("token", Long.toString(candidate.stat().getCzxid()))
                .put("sinceMillis", candidate.stat().getCtime());
        ZnodeJson.data(node, candidate.data().toByteArray());
    }
}
