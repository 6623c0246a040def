package io.matriarch.console.stream;

import io.matriarch.admin.connection.Credentials;
import io.matriarch.admin.leader.CandidateZnode;
import io.matriarch.admin.leader.ElectionQueue;
import io.matriarch.console.access.SessionPool;
import io.matriarch.console.candidates.CandidateJson;
import io.matriarch.console.ensemble.EnsembleMonitor;
import io.matriarch.console.request.ApiException;
import io.matriarch.console.znode.ChangeLog;
import io.matriarch.server.history.ChangeHistory;
import io.matriarch.server.history.ChangeHistory.Position;
import io.matriarch.server.http.HttpAnswer;
import io.matriarch.server.http.HttpStream;
import io.matriarch.server.json.Json;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Serves streams of server-sent events: znode changes, leader changes among candidates, and server elections. */
public final class Streams {
    private static final int MAX_STREAMS = 64;
    /** The limit on event feeds. It exceeds the limit on open streams, because a feed stays after its client has disconnected. */
    private static final int MAX_FEEDS = 2 * MAX_STREAMS;

    private static final String TYPE = "text/event-stream";

    private final EnsembleMonitor monitor;
    private final Executor workers;
    private final @Nullable ChangeLog past;
    private final Feeds feeds;
    private final Semaphore freeStreams = new Semaphore(MAX_STREAMS);
    private final Set<HttpStream> open = ConcurrentHashMap.newKeySet();
    private final Set<HttpStream> ofElections = ConcurrentHashMap.newKeySet();
    private String lastElection = "";

    /**
     * Creates the service.
     *
     * @param workers runs tasks that may block on the servers
     * @param past null if no transaction log is available
     */
    public Streams(SessionPool callers, EnsembleMonitor monitor, Executor workers, @Nullable ChangeLog past) {
        this.past = past;
        this.feeds = new Feeds(callers, past, MAX_FEEDS);
        callers.whenFull(feeds::closeIdle);
        this.monitor = monitor;
        this.workers = workers;
    }

    private HttpAnswer stream(Consumer<HttpStream> begin) throws ApiException {
        if (!freeStreams.tryAcquire()) {
            throw new ApiException(503, "BUSY", "the limit of " + MAX_STREAMS + " open streams is reached");
        }
        return HttpAnswer.ofStream(TYPE, stream -> {
                    open.add(stream);
                    stream.whenClosed(() -> {
                        freeStreams.release();
                        open.remove(stream);
                        ofElections.remove(stream);
                    });
                    begin.accept(stream);
                })
                .with("Cache-Control", "no-store");
    }

    public void limitCache(long bytes) {
        feeds.limitCache(bytes);
    }

    /** Prepares a stream on a feed. */
    private interface Subscription {
        Consumer<HttpStream> prepare(Feed feed) throws ApiException;
    }

    /** Keeps the feed open for as long as the stream is. */
    private HttpAnswer stream(List<Credentials> caller, String path, Subscription subscription)
            throws ApiException, KeeperException, InterruptedException {
        Feeds.Slot slot = feeds.acquire(caller, path);
        try {
            Consumer<HttpStream> begin = subscription.prepare(slot.feed());
            return stream(stream -> {
                stream.whenClosed(slot::release);
                begin.accept(stream);
            });
        } catch (ApiException | RuntimeException e) {
            slot.release();
            throw e;
        }
    }

    /**
     * Streams the changes to {@code path} and its descendants.
     *
     * @param lastId the id of the client's last event, or any zxid; null to start from now
     * @param isChoice whether the client chose {@code lastId} explicitly. If so, an id that is too old gives 410 instead of a gap.
     */
    public HttpAnswer changes(List<Credentials> caller, String path, @Nullable String lastId, boolean isChoice)
            throws ApiException, KeeperException, InterruptedException {
        return stream(caller, path, feed -> {
            ChangeLog log = past;
            Position now = log == null ? null : ChangeLog.await(log.now(), null);
            if (log != null && now != null) {
                return sinceThen(
                        log, feed, caller, lastId == null || lastId.equals("now") ? null : lastId, now, isChoice);
            }
            return stream -> {
                feed.add(stream, lastId);
                stream.whenClosed(() -> feed.remove(stream));
            };
        });
    }

    private Consumer<HttpStream> sinceThen(
            ChangeLog log, Feed feed, List<Credentials> caller, @Nullable String lastId, Position now, boolean isChoice)
            throws ApiException {
        Position from = lastId == null ? now : ChangeLog.after(lastId);
        if (from == null) {
            throw ApiException.badRequest("from must be a zxid such as 0x500000003, or the id of an event");
        }
        ChangeHistory.Page first = ChangeLog.await(log.changes(caller, feed.path(), from), null);
        if (first == null) {
            throw new ApiException(503, "NO_LOG", "cannot read the transaction log; see the server's log for details");
        } else if (first.start() != null && isChoice) {
            throw new ApiException(
                    410,
                    "TOO_OLD",
                    "the transaction log only has changes after " + first.start() + "; use that zxid for 'from'");
        }
        return stream -> {
            stream.whenClosed(() -> feed.remove(stream));
            stream.send(feed.begin(lastId == null ? "now" : lastId, from, null));
            new CatchUp(log, feed, caller, stream, from).take(first);
            if (from.zxid().isAfter(now.zxid())) {
                feed.verifyPosition(stream, from);
            }
        };
    }

    /** Streams the current leader of an election, and then each change. */
    public HttpAnswer leadership(List<Credentials> caller, String path)
            throws ApiException, KeeperException, InterruptedException {
        return stream(caller, path, feed -> stream -> {
            Leadership leadership = new Leadership(feed, path, stream);
            feed.whenChanged(leadership);
            stream.whenClosed(() -> feed.remove(leadership));
            leadership.run();
        });
    }

    /** Reads the leader after each change and sends an event if it differs. Reads are coalesced and do not overlap. */
    private final class Leadership implements Runnable {
        private final Feed feed;
        private final String path;
        private final HttpStream stream;
        private final AtomicBoolean isDue = new AtomicBoolean();
        private String last = "";

        Leadership(Feed feed, String path, HttpStream stream) {
            this.feed = feed;
            this.path = path;
            this.stream = stream;
        }

        @Override
        public void run() {
            if (isDue.compareAndSet(false, true)) {
                try {
                    workers.execute(this::poll);
                } catch (RejectedExecutionException e) {
                    stream.end(); // the client reconnects and then receives the current leader
                }
            }
        }

        private synchronized void poll() {
            isDue.set(false);
            ObjectNode node = Json.MAPPER.createObjectNode().put("path", path);
            try {
                ElectionQueue line = ElectionQueue.readLeader(feed.client(), path);
                CandidateZnode leader = line.leader();
                if (leader != null) {
                    CandidateJson.into(node.putObject("leader"), leader);
                }
            } catch (KeeperException.NoNodeException e) {
                // The election has no candidates yet.
            } catch (KeeperException.NoAuthException e) {
                node.put("error", e.code().name()); // silence would leave the previous leader in place
            } catch (KeeperException e) {
                return; // the next change or reconnection retries
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
            if (!node.has("leader")) {
                node.putNull("leader");
            }
            String now = node.toString();
            if (!now.equals(last)) {
                last = now;
                stream.send(Feed.event(null, "leader", now));
            }
        }
    }

    /** Streams the servers' latest election, and then each new one. */
    public HttpAnswer elections() throws ApiException {
        String first = newest();
        return stream(stream -> {
            stream.send(Feed.event(null, "election", first));
            ofElections.add(stream);
        });
    }

    private String newest() throws ApiException {
        JsonNode newest = monitor.electionHistory().list().path(0);
        return newest.isMissingNode() ? "null" : newest.toString();
    }

    /** Checks for a new server election. Call it every second. */
    public void poll() throws ApiException {
        if (!ofElections.isEmpty()) {
            String now = newest();
            if (!now.equals(lastElection)) {
                boolean isFirst = lastElection.isEmpty();
                lastElection = now;
                ofElections.forEach(stream -> stream.send(isFirst ? ":\n\n" : Feed.event(null, "election", now)));
            }
        }
    }

    /** Sends keep-alives, which detect dead clients, and closes unused feeds. Call it every ten seconds. */
    public void releaseUnused() {
        open.forEach(stream -> stream.send(":\n\n"));
        feeds.releaseUnused();
    }
}
