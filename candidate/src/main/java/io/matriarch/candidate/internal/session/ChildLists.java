package io.matriarch.candidate.internal.session;

import io.matriarch.candidate.internal.concurrent.SerialExecutor;
import io.matriarch.candidate.internal.znode.Limits;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/**
 * Lists children without endangering the session. ZooKeeper's client closes its connection when a reply exceeds {@code jute.maxbuffer} and
 * reports only a connection loss, so a recipe that retries would disconnect every other recipe again and again. The protocol gives the
 * number of children but not the size of their names. A list that may be too large is therefore tried on a temporary session first, and
 * is answered with {@link ResultCodes#LIST_TOO_LARGE} if it is. Thread-safe.
 */
public final class ChildLists {
    /** Names are assumed to be shorter than this until a list shows otherwise. */
    private static final int ASSUMED_NAME_BYTES = 256;
    /** The length field and one character. */
    private static final int MIN_NAME_BYTES = 5;
    /** After this many lost replies in a row, the list itself is the suspect. */
    private static final int SUSPICIOUS_LOSSES = 2;
    /** If the number of children does not explain the losses, the network is the likelier cause, so a verdict needs more of them. */
    private static final int UNEXPLAINED_LOSSES = 4;

    private static final int REMEMBERED_PATHS = 4096;
    private static final long TRUST_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** A verdict of "too large" can be wrong. It holds this long at first, and twice as long after each confirmation. */
    private static final long FIRST_VERDICT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final SessionKeeper.ClientFactory clients;
    private final SerialExecutor probes;
    private final LongSupplier nanoClock;
    /** The least recently used path comes first. */
    private final Map<String, Size> sizes = new LinkedHashMap<>(16, 0.75f, true);

    /** The last observation of a list. For one that is too large, {@code bytes} is {@link Integer#MAX_VALUE}. */
    private record Size(int count, int bytes, int losses, long atNanos, long trustNanos) {
        boolean fits(int limit) {
            return losses == 0 && bytes < limit / 4;
        }
    }

    /** @param clients makes the temporary sessions */
    ChildLists(SessionKeeper.ClientFactory clients, Executor threads, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.clients = clients;
        this.probes = new SerialExecutor(threads);
    }

    /**
     * Lists the children of a path.
     *
     * @param scope sets a watch unless it is null
     * @param then receives an empty list unless the code is OK; runs on any thread and must not block
     */
    public void list(ZooKeeper client, String path, @Nullable WatchScope scope, BiConsumer<Code, List<String>> then) {
        new Listing(client, path, scope, then).start(false);
    }

    /**
     * As {@link #list}, through the {@link ContenderFilter}. Without a watch, it trusts an observed size of any age, so that a handover
     * after a long leadership needs no extra round trip.
     */
    public void listCandidates(
            ZooKeeper client, String path, @Nullable WatchScope scope, BiConsumer<Code, List<String>> then) {
        new Listing(client, path, scope, ContenderFilter.before(client, path, then)).start(scope == null);
    }

    /**
     * As {@link #listCandidates}, but lists the paths of the {@link SemaphorePermits} as well.
     *
     * @return whether the list is ahead of the caller's next request, because its size needed no check
     */
    public boolean listLock(
            ZooKeeper client, String path, @Nullable WatchScope scope, BiConsumer<Code, List<String>> then) {
        BiConsumer<Code, List<String>> listed =
                (code, children) -> SemaphorePermits.find(this, client, path, scope, children, (outcome, permits) -> {
                    List<String> all = permits.isEmpty()
                            ? children
                            : Stream.concat(children.stream(), permits.stream()).toList();
                    ContenderFilter.before(client, path, then)
                            .accept(code == Code.OK ? outcome : code, outcome == Code.OK ? all : List.of());
                });
        return new Listing(client, path, scope, listed).start(scope == null);
    }

    /** For a caller that has just read the number of children. */
    public void list(ZooKeeper client, String path, int count, BiConsumer<Code, List<String>> then) {
        new Listing(client, path, null, then).counted(count);
    }

    /** Whether the last list of {@code path} was answered, and was far below the client's limit. */
    public boolean isKnownToFit(ZooKeeper client, String path) {
        Size known = sizeOf(path);
        return known != null && known.fits(limitOf(client));
    }

    /** The number of children in the last list of {@code path}, or 0 if that is unknown. */
    public int lastCount(String path) {
        Size known = sizeOf(path);
        return known == null ? 0 : known.count;
    }

    /** The number of children that are assumed to fit into a reply before their names are known. */
    public static int assumedCapacity(ZooKeeper client) {
        return limitOf(client) / ASSUMED_NAME_BYTES;
    }

    private static int limitOf(ZooKeeper client) {
        return client.getClientConfig()
                .getInt(ZKClientConfig.JUTE_MAXBUFFER, ZKClientConfig.CLIENT_MAX_PACKET_LENGTH_DEFAULT);
    }

    private synchronized void forget(String path) {
        sizes.remove(path);
    }

    private synchronized @Nullable Size sizeOf(String path) {
        return sizes.get(path);
    }

    private int lossesOf(String path) {
        Size known = sizeOf(path);
        return known == null ? 0 : known.losses;
    }

    private boolean isRecent(Size size) {
        return nanoClock.getAsLong() - size.atNanos < size.trustNanos;
    }

    private synchronized void remember(String path, int count, int bytes, int losses, long trustNanos) {
        sizes.put(path, new Size(count, bytes, losses, nanoClock.getAsLong(), trustNanos));
        if (sizes.size() > REMEMBERED_PATHS) {
            sizes.remove(sizes.keySet().iterator().next());
        }
    }

    private final class Listing {
        private final ZooKeeper client;
        private final String path;
        private final @Nullable WatchScope scope;
        private final BiConsumer<Code, List<String>> then;
        private final int limit;

        Listing(ZooKeeper client, String path, @Nullable WatchScope scope, BiConsumer<Code, List<String>> then) {
            this.client = client;
            this.path = path;
            this.scope = scope;
            this.then = then;
            this.limit = limitOf(client);
        }

        /** Returns whether the list was requested at once. */
        boolean start(boolean trustsOldSize) {
            Size known = sizeOf(path);
            if (known != null && known.fits(limit) && (trustsOldSize || isRecent(known))) {
                send();
                return true;
            }
            Requests.on(client).exists(path, (code, p, context, stat) -> {
                if (ResultCodes.codeOf(code) == Code.OK) {
                    counted(stat.getNumChildren());
                } else {
                    finish(ResultCodes.codeOf(code), null);
                }
            });
            return false;
        }

        void counted(int count) {
            if (!decide(count)) {
                probes.execute(() -> {
                    // An earlier probe may have measured the same list.
                    if (!decide(count)) {
                        probe(count);
                    }
                });
            }
        }

        /** Sends or rejects the request if the size is clear; returns false if it needs a probe. */
        private boolean decide(int count) {
            Size known = sizeOf(path);
            boolean wasTooLarge = known != null && known.bytes == Integer.MAX_VALUE;
            if ((long) count * MIN_NAME_BYTES > limit
                    || (known != null && wasTooLarge && isRecent(known) && count >= known.count * 0.9)) {
                then.accept(ResultCodes.LIST_TOO_LARGE, List.of());
                return true;
            }
            long estimate = known == null || known.count == 0 || wasTooLarge
                    ? (long) count * ASSUMED_NAME_BYTES
                    : (long) count * known.bytes / known.count;
            if (estimate > limit * 0.95 || wasTooLarge || lossesOf(path) >= SUSPICIOUS_LOSSES) {
                return false;
            }
            send();
            return true;
        }

        private void probe(int count) {
            Size known = sizeOf(path);
            boolean wasTooLarge = known != null && known.bytes == Integer.MAX_VALUE;
            boolean isPlausible = wasTooLarge || (long) count * ASSUMED_NAME_BYTES > limit;
            boolean isTooLarge = false;
            try {
                isTooLarge = failsOnTemporarySessions(isPlausible ? SUSPICIOUS_LOSSES : UNEXPLAINED_LOSSES);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (IOException | KeeperException | RuntimeException | Error e) {
                // No verdict: the server admits no more connections, or the user's factory failed. The list may well
                // fit.
            }
            if (isTooLarge) {
                long trustNanos = known != null && wasTooLarge ? 2 * known.trustNanos : FIRST_VERDICT_NANOS;
                remember(path, count, Integer.MAX_VALUE, 0, Math.min(trustNanos, TRUST_NANOS));
                then.accept(ResultCodes.LIST_TOO_LARGE, List.of());
            } else {
                send();
            }
        }

        private boolean failsOnTemporarySessions(int attempts)
                throws IOException, KeeperException, InterruptedException {
            for (int i = 0; i < attempts; i++) {
                ZooKeeper temporary = clients.newClient(event -> {});
                if (temporary == client) {
                    return false; // the user's factory reuses its client, which must stay open
                }
                try {
                    temporary.exists(path, false); // shows that the connection works
                    try {
                        temporary.getChildren(path, false);
                        return false;
                    } catch (KeeperException.ConnectionLossException e) {
                        // Once may be a coincidence.
                    }
                } finally {
                    temporary.close();
                }
            }
            return true;
        }

        private void send() {
            int earlierLosses = lossesOf(path); // so that one disconnect counts once, however many lists are in flight
            BiConsumer<Code, @Nullable List<String>> answered = (code, names) -> {
                if (code == Code.CONNECTIONLOSS) {
                    remember(path, 0, 0, earlierLosses + 1, TRUST_NANOS);
                }
                finish(code, names);
            };
            if (scope == null) {
                Requests.on(client)
                        .getChildren(
                                path, (code, p, context, names) -> answered.accept(ResultCodes.codeOf(code), names));
            } else {
                scope.getChildren(client, path, answered);
            }
        }

        private void finish(Code code, @Nullable List<String> names) {
            List<String> found = names == null ? List.of() : names;
            if (code == Code.OK || code == Code.NONODE) {
                remember(path, found.size(), Limits.listBytes(found), 0, TRUST_NANOS);
            } else if (code == Code.NOAUTH) {
                forget(path);
            }
            then.accept(code, found);
        }
    }
}
