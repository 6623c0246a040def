package io.matriarch.sim.history;

import static java.util.Objects.requireNonNull;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a linearization of the operations on each key, using only values and times. The algorithm is from Wing and Gong, "Testing
 * and Verifying Concurrent Objects", with Lowe's cache of visited configurations. It shares only the recorded calls with the other checks.
 * <p>A write without a reply may take effect at any time after it was sent, or never. A search that exceeds {@link #MAX_STEPS} steps for
 * one key is abandoned as inconclusive.
 */
final class RegisterChecker {
    private static final int MAX_STEPS = 200_000;
    private static final int HASHED_BYTES = 12;
    private static final int ANY_VERSION = -1;
    private static final int EPHEMERAL_SEQUENTIAL = 3;

    /** The result of a search. */
    enum Finding {
        EXPLAINED,
        IMPOSSIBLE,
        /** The search exceeded {@link #MAX_STEPS} steps. */
        UNDECIDED
    }

    /** The value and version of a key, and whether it exists. */
    private record Register(@Nullable Bytes data, int version, boolean exists) {
        static final Register ABSENT = new Register(null, 0, false);

        @Override
        public boolean equals(Object other) {
            return other instanceof Register that
                    && version == that.version
                    && exists == that.exists
                    && Objects.equals(data, that.data);
        }

        /** Hashes only the start of the value, because hashing large values dominated the search. */
        @Override
        public int hashCode() {
            int start = data == null
                    ? 0
                    : data.slice(0, Math.min(data.length(), HASHED_BYTES)).hashCode();
            return 31 * start + version;
        }
    }

    private record Configuration(BitSet done, Register register) {}

    private final Map<String, List<Call>> byKey = new TreeMap<>();

    RegisterChecker(List<? extends Call> calls) {
        Set<String> vanishing = new HashSet<>();
        calls.forEach(call -> findVanishing(call, call.request(), vanishing));
        for (Call call : calls) {
            String key = keyOf(call);
            if (key != null && !vanishing.contains(key)) {
                byKey.computeIfAbsent(key, path -> new ArrayList<>()).add(call);
            }
        }
    }

    /** Returns the search result for each key. */
    Map<String, Finding> check() {
        Map<String, Finding> findings = new TreeMap<>();
        byKey.forEach((key, ofKey) -> {
            ofKey.sort((a, b) -> Long.compare(a.invokedNanos(), b.invokedNanos()));
            findings.put(key, explain(ofKey));
        });
        return findings;
    }

    /**
     * Collects the paths that cannot be modeled as registers: TTL and ephemeral znodes, which expire without a call, and paths whose parent
     * was missing.
     */
    private static void findVanishing(Call call, Request request, Set<String> paths) {
        if (request instanceof Request.Multi multi) {
            multi.ops().forEach(op -> findVanishing(call, op, paths));
        } else if (request instanceof Request.Create create) {
            boolean lacksParent = call.reply() != null && call.reply().err() == ErrorCode.NO_NODE;
            if (create.opcode() == OpCode.CREATE_TTL || lacksParent) {
                paths.add(create.path());
            } else if (create.flags() == EPHEMERAL_SEQUENTIAL
                    && call.reply() != null
                    && call.reply().body() instanceof Response.Created created) {
                paths.add(created.path());
            }
        }
    }

    private static @Nullable String keyOf(Call call) {
        Request request = call.request();
        if (request instanceof Request.GetData get && call.isAfterSync()) {
            return call.reply() == null ? null : get.path();
        }
        if (request instanceof Request.SetData set) {
            return set.path();
        }
        if (request instanceof Request.Delete delete) {
            return delete.path();
        }
        return request instanceof Request.Create create && create.flags() == 0 ? create.path() : null;
    }

    // --- the search --------------------------------------------------------------------------------------------------

    private static Finding explain(List<Call> calls) {
        int answered = 0;
        for (Call call : calls) {
            answered += call.reply() == null ? 0 : 1;
        }
        return new Search(calls, answered).run();
    }

    private static final class Search {
        /** One call in the linearization, with the state needed to backtrack. */
        private record Step(int chosen, Register before) {}

        private final List<Call> calls;
        private final int answered;
        private final Set<Configuration> visited = new HashSet<>();
        private final List<Step> path = new ArrayList<>();
        private final BitSet done = new BitSet();
        private Register register = Register.ABSENT;
        private int answeredDone;
        private int steps;

        Search(List<Call> calls, int answered) {
            this.calls = calls;
            this.answered = answered;
        }

        Finding run() {
            int candidate = done.nextClearBit(0);
            while (answeredDone < answered) {
                if (++steps > MAX_STEPS) {
                    return Finding.UNDECIDED;
                }
                candidate = nextCandidate(candidate);
                if (candidate >= 0) {
                    candidate = tryOne(candidate);
                } else if (path.isEmpty()) {
                    return Finding.IMPOSSIBLE;
                } else {
                    candidate = undo() + 1;
                }
            }
            return Finding.EXPLAINED;
        }

        /** Appends the call to the linearization if the register allows it. Returns the next candidate. */
        private int tryOne(int candidate) {
            Register after = apply(calls.get(candidate), register);
            if (after == null) {
                return candidate + 1;
            }
            done.set(candidate);
            if (!visited.add(new Configuration((BitSet) done.clone(), after))) {
                done.clear(candidate);
                return candidate + 1;
            }
            path.add(new Step(candidate, register));
            register = after;
            answeredDone += calls.get(candidate).reply() == null ? 0 : 1;
            return done.nextClearBit(0);
        }

        private int undo() {
            Step last = path.remove(path.size() - 1);
            done.clear(last.chosen);
            register = last.before;
            answeredDone -= calls.get(last.chosen).reply() == null ? 0 : 1;
            return last.chosen;
        }

        /** Returns the first call at or after {@code from} that can come next, because no remaining call finished before it started. */
        private int nextCandidate(int from) {
            long firstEnd = Long.MAX_VALUE;
            for (int i = done.nextClearBit(0); i < calls.size(); i = done.nextClearBit(i + 1)) {
                Call call = calls.get(i);
                if (call.invokedNanos() > firstEnd) {
                    return -1;
                }
                if (i >= from) {
                    return i;
                }
                firstEnd = Math.min(firstEnd, call.respondedNanos());
            }
            return -1;
        }
    }

    // --- the register ------------------------------------------------------------------------------------------------

    /** Returns the register after the call, or null if the call's result is impossible in this state. */
    private static @Nullable Register apply(Call call, Register register) {
        Reply reply = call.reply();
        Request request = call.request();
        if (request instanceof Request.GetData) {
            return isSeen(requireNonNull(reply), register) ? register : null;
        }
        Register after = outcome(request, register);
        if (reply == null) {
            return after == null ? register : after;
        }
        if (reply.err() == ErrorCode.OK) {
            return after;
        }
        return isRefusal(reply.err()) && after != null ? null : register;
    }

    private static boolean isRefusal(int err) {
        return err == ErrorCode.NO_NODE || err == ErrorCode.NODE_EXISTS || err == ErrorCode.BAD_VERSION;
    }

    private static boolean isSeen(Reply reply, Register register) {
        if (reply.body() instanceof Response.Data found) {
            return register.exists
                    && Objects.equals(found.data(), register.data)
                    && found.stat().version() == register.version;
        }
        return reply.err() != ErrorCode.NO_NODE || !register.exists;
    }

    /** Returns the register after the write, or null if the write fails in this state. */
    private static @Nullable Register outcome(Request request, Register register) {
        if (request instanceof Request.Create create) {
            return register.exists ? null : new Register(create.data(), 0, true);
        }
        if (request instanceof Request.SetData set) {
            return register.exists && (set.version() == ANY_VERSION || set.version() == register.version)
                    ? new Register(set.data(), register.version + 1, true)
                    : null;
        }
        Request.Delete delete = (Request.Delete) request;
        return register.exists && (delete.version() == ANY_VERSION || delete.version() == register.version)
                ? Register.ABSENT
                : null;
    }
}
