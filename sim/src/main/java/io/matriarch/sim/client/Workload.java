package io.matriarch.sim.client;

import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Generates the requests of one client. They use a few keys that all clients share, and candidate znodes under one path. */
final class Workload {
    static final String CANDIDATES = "/candidates";
    private static final String CANDIDATE_PREFIX = CANDIDATES + "/c-";
    private static final int PERSISTENT = 0;
    private static final int EPHEMERAL_SEQUENTIAL = 3;
    private static final int BIG_VALUE_BYTES = 2048;
    private static final int WITH_TTL = 5;
    private static final int SEQUENTIAL_WITH_TTL = 6;
    /** The fraction of requests that use TTL znodes, if those are enabled. */
    private static final double TTL_SHARE = 0.06;

    /** Without a limit, a fast client with a long session fills the smallest heap, and that server rightly stays out. */
    private static final int MAX_CANDIDATES = 32;

    private final int client;
    private final RandomSource random;
    private final int keys;
    private final double watchShare;
    private final int[] weights;
    private final boolean isReader;
    private final @Nullable RandomSource ofTtl;
    /** The candidate znodes that this client knows it has created, oldest first. Those of an ended session no longer exist. */
    private final Deque<String> candidates = new ArrayDeque<>();

    private int written;

    /**
     * Creates a random workload.
     * @param grantsTtl whether the workload creates TTL znodes
     */
    Workload(int client, RandomSource random, boolean grantsTtl) {
        this.client = client;
        this.random = random;
        this.keys = (int) random.between(1, 6);
        this.watchShare = random.below(4) / 4.0;
        int reads = random.below(8);
        int ephemerals = random.below(4);
        // Only read-only clients stay on a partitioned leader for long. With no write waiting for a quorum, a faulty
        // leader would respond to a sync immediately (ZAB-R27). The first client always writes, so that there is at
        // least one writer.
        RandomSource reader = random.fork("reader");
        isReader = client > SimClient.FIRST && reader.hits(0.3);
        int[] readerWeights = {0, 0, 0, 0, 4, 2, reader.hits(0.5) ? 6 : 0, 1, 0, 0, 0, 0};
        int[] mixedWeights = {
            // create, set, conditional set, delete, get, exists, sync and get, list, candidate, multi, parent, close
            4, 6, 3, 2, reads, reads / 2, 4, 2, ephemerals, 1 + random.below(3), 1, random.below(5) == 0 ? 1 : 0
        };
        this.weights = isReader ? readerWeights : mixedWeights;
        this.ofTtl = grantsTtl && !isReader ? random.fork("times to live") : null;
    }

    /** Returns the next request, or a group of requests that are sent together. */
    List<Request> next(KnownVersions known) {
        if (ofTtl != null && ofTtl.hits(TTL_SHARE)) {
            return List.of(timeToLive(ofTtl));
        }
        String key = "/k" + random.below(keys);
        return switch (random.weighted(weights)) {
            case 0 -> List.of(create(key, PERSISTENT));
            case 1 -> List.of(new Request.SetData(key, value(), -1));
            case 2 -> List.of(new Request.SetData(key, value(), known.versionOf(key)));
            case 3 -> List.of(new Request.Delete(key, random.hits(0.7) ? -1 : known.versionOf(key)));
            case 4 -> List.of(new Request.GetData(key, isWatched()));
            case 5 -> List.of(new Request.Exists(key, isWatched()));
            case 6 -> List.of(new Request.Sync(key), new Request.GetData(key, isWatched()));
            case 7 -> List.of(new Request.GetChildren(random.hits(0.8) ? CANDIDATES : "/", isWatched(), false));
            case 8 -> List.of(candidate());
            case 9 -> List.of(multi(key, known));
            case 10 -> List.of(create(CANDIDATES, PERSISTENT));
            default -> List.of(new Request.CloseSession());
        };
    }

    /** Returns a read, with a sync before it if requested. */
    List<Request> nextRead(boolean hasSync) {
        String key = "/k" + random.below(keys);
        Request read = new Request.GetData(key, isWatched());
        return hasSync ? List.of(new Request.Sync(key), read) : List.of(read);
    }

    /** Records the path in the response to a create. */
    void created(String path) {
        if (path.startsWith(CANDIDATE_PREFIX)) {
            candidates.addLast(path);
        }
    }

    /** Provides the last version of each key that this client saw. */
    interface KnownVersions {
        int versionOf(String key);
    }

    boolean isReader() {
        return isReader;
    }

    private boolean isWatched() {
        return random.hits(watchShare);
    }

    private Request candidate() {
        return candidates.size() < MAX_CANDIDATES
                ? create(CANDIDATE_PREFIX, EPHEMERAL_SEQUENTIAL)
                : new Request.Delete(candidates.removeFirst(), -1);
    }

    private Request create(String path, int flags) {
        return new Request.Create(OpCode.CREATE, path, value(), Acl.OPEN, flags, Request.Create.NO_TTL);
    }

    /** Generates a multi. Multis use separate keys, because they are checked by zxid and not by the linearizability search. */
    private Request multi(String key, KnownVersions known) {
        String target = "/m" + key.substring(2);
        return switch (random.below(3)) {
            case 0 -> new Request.Multi(List.of(create(target, PERSISTENT), create(target + "/a", PERSISTENT)));
            case 1 ->
                new Request.Multi(List.of(
                        new Request.Check(target, known.versionOf(target)),
                        new Request.SetData(target, value(), -1),
                        new Request.SetData(target, value(), -1)));
            default ->
                new Request.Multi(List.of(
                        new Request.Delete(target + "/a", -1),
                        create(target + "/a", PERSISTENT),
                        new Request.Delete(target + "/a", -1),
                        new Request.Delete(target, -1)));
        };
    }

    /**
     * Generates a request on a TTL znode. These expire unless they are changed or get a child. No client reads them, so their expiry
     * surprises no check.
     */
    private Request timeToLive(RandomSource drawn) {
        String path = "/t" + drawn.below(3);
        String child = path + "/x";
        return switch (drawn.weighted(5, 2, 2, 2, 3, 1)) {
            case 0 -> withTtl(path, WITH_TTL, drawn.between(20, 2_000));
            case 1 -> withTtl("/t-", SEQUENTIAL_WITH_TTL, drawn.between(1, 500));
            case 2 -> new Request.SetData(path, value(), -1);
            case 3 -> create(child, PERSISTENT);
            case 4 -> new Request.Delete(child, -1);
            default ->
                new Request.Multi(List.of(
                        withTtl(path, WITH_TTL, drawn.between(20, 500)),
                        withTtl(child, WITH_TTL, drawn.between(20, 500))));
        };
    }

    private Request withTtl(String path, int flags, long ttlMillis) {
        return new Request.Create(OpCode.CREATE_TTL, path, value(), Acl.OPEN, flags, ttlMillis);
    }

    private Bytes value() {
        String text = "c" + client + "-" + ++written;
        return random.hits(0.05) ? Bytes.utf8(text + " ".repeat(BIG_VALUE_BYTES)) : Bytes.utf8(text);
    }
}
