package io.matriarch.sim.client;

import io.matriarch.sim.check.LimitRules;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Generates requests, responses or events that are large for a small heap. */
public final class BulkWorkload {
    /** Above the size from which responses share their data with the tree. */
    public static final int MAX_VALUE_BYTES = 18 << 10;

    private static final int KEYS = 32;
    private static final int RECURSIVE = 1;
    private static final int QUOTA_KEYS = 2 * LimitRules.MAX_ZNODES;
    private static final String LONG_NAME = "n".repeat(400);

    /** The part of the heap that a client fills. */
    public enum Role {
        /** Fills the tree, a quota and the memory for requests. */
        WRITER,
        /** Fills the memory for responses. */
        READER,
        /** Reads too, and has a recursive watch. */
        WATCHER
    }

    private final int client;
    private final Role role;
    private final RandomSource random;
    private final List<Request> cleanUp = new ArrayList<>();
    private boolean hasParents;
    private int written;

    public BulkWorkload(int client, Role role, RandomSource random) {
        this.client = client;
        this.role = role;
        this.random = random;
        IntStream.range(0, role == Role.WRITER ? KEYS : 0)
                .forEach(key -> cleanUp.add(new Request.Delete(pathOf(key), -1)));
    }

    /** Returns the first requests of a connection. */
    List<Request> opening() {
        if (role == Role.WATCHER) {
            return List.of(new Request.AddWatch(LimitRules.BULK, RECURSIVE));
        }
        if (role == Role.READER || hasParents) {
            return List.of();
        }
        return List.of(new Request.Multi(List.of(
                create(LimitRules.LIMITED, Bytes.EMPTY),
                create(LimitRules.BULK, Bytes.EMPTY),
                create(LimitRules.QUOTAS + LimitRules.LIMITED, Bytes.EMPTY),
                create(LimitRules.LIMITS, Bytes.utf8("count=-1,bytes=-1=;countHardLimit=" + LimitRules.MAX_ZNODES)),
                create(LimitRules.STATS, Bytes.utf8("count=0,bytes=0")))));
    }

    /** Records a successful create, which shows that the parents exist. */
    void created() {
        hasParents = true;
    }

    Request next() {
        String path = pathOf(random.below(KEYS));
        if (role != Role.WRITER) {
            return random.hits(0.2)
                    ? new Request.GetChildren(LimitRules.BULK, false, false)
                    : new Request.GetData(path, false);
        }
        String limited = LimitRules.LIMITED + "/" + random.below(QUOTA_KEYS);
        // Writes that are in flight while the quota is set are not checked against it.
        int choice = hasParents ? random.weighted(10, 3, 1, 3, 1) : random.weighted(10, 3, 1);
        return switch (choice) {
            case 0 -> create(pathOf((client * 11 + written) % KEYS), value());
            case 1 -> new Request.SetData(path, value(), -1);
            case 2 -> new Request.Delete(path, -1);
            case 3 -> create(limited, Bytes.EMPTY);
            default -> new Request.Delete(limited, -1);
        };
    }

    /** Returns the remaining requests that delete the large znodes. A connection may time out before it has completed them all. */
    List<Request> cleanUp() {
        return List.copyOf(cleanUp);
    }

    /** Records that the znode of this request is gone. An equal request from before the cleanup does not count. */
    @SuppressWarnings("ReferenceEquality")
    void deleted(Request request) {
        cleanUp.removeIf(remaining -> remaining == request);
    }

    private static String pathOf(int key) {
        return LimitRules.BULK + "/" + key + LONG_NAME;
    }

    private static Request create(String path, Bytes data) {
        return new Request.Create(OpCode.CREATE, path, data, Acl.OPEN, 0, Request.Create.NO_TTL);
    }

    private Bytes value() {
        String text = "b" + client + "-" + ++written;
        return Bytes.utf8(text + " ".repeat((int) random.between(2 << 10, MAX_VALUE_BYTES) - text.length()));
    }
}
