package io.matriarch.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.matriarch.cli.contact.Credentials;
import io.matriarch.server.history.ChangeHistory;
import io.matriarch.server.history.ChangeHistory.Position;
import io.matriarch.server.http.HttpAnswer;
import io.matriarch.server.http.HttpStream;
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

/** Answers that go on, as server-sent events: changes under a path, who leads there, elections of the servers. */
final class Streams {
    private static final int MAX_STREAMS = 64;
    /** Some have just lost their last listener, and wait for him. */
    private static final int MAX_FEEDS = 2 * MAX_STREAMS;

    private static final String TYPE = "text/event-stream";

    private final Observation observation;
    private final Executor workers;
    private final @Nullable Past past;
    private final JsonMapper mapper = new JsonMapper();
    private final Feeds feeds;
    private final Semaphore freeStreams = new Semaphore(MAX_STREAMS);
    private final Set<HttpStream> open = ConcurrentHashMap.newKeySet();
    private final Set<HttpStream> ofElections = ConcurrentHashMap.newKeySet();
    private String lastElection = "";

    /**
     * @param workers for what may wait for servers
     * @param past null if there is no log to be read
     */
    Streams(Callers callers, Observation observation, Executor workers, @Nullable Past past) {
        this.past = past;
        this.feeds = new Feeds(callers, past, MAX_FEEDS);
        callers.whenFull(feeds::closeIdle);
        this.observation = observation;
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
     * Tells what changes at {@code path} and below.
     *
     * @param lastId of the last event that the listener has, or any zxid; null for what comes from now on
     * @param isChoice whether he chose that himself, and so can choose another if it is too old
     */
    HttpAnswer changes(List<Credentials> caller, String path, @Nullable String lastId, boolean isChoice)
            throws ApiException, KeeperException, InterruptedException {
        return stream(caller, path, feed -> {
            Past log = past;
            Position now = log == null ? null : Past.await(log.now(), null);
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
            Past log, Feed feed, List<Credentials> caller, @Nullable String lastId, Position now, boolean isChoice)
            throws ApiException {
        Position from = lastId == null ? now : Past.behind(lastId);
        if (from == null) {
            throw ApiException.badRequest("from must be a zxid such as 0x500000003, or the id of an event");
        }
        ChangeHistory.Page first = Past.await(log.changes(caller, feed.path(), from), null);
        if (first == null) {
            throw new ApiException(503, "NO_LOG", "cannot read the transaction log; see the server's log for details");
        } else if (first.start() != null && isChoice) {
            throw new ApiException(
                    410, "TOO_OLD", "the transaction log only has changes after " + first.start() + "; use that zxid for 'from'");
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

    /** Tells who leads now, and each time that this changes. */
    HttpAnswer leadership(List<Credentials> caller, String path)
            throws ApiException, KeeperException, InterruptedException {
        return stream(caller, path, feed -> stream -> {
            Leadership leadership = new Leadership(feed, path, stream);
            feed.whenChanged(leadership);
            stream.whenClosed(() -> feed.remove(leadership));
            leadership.run();
        });
    }

    /** Looks after changes, one look at a time, and tells if another leads. */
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
                    workers.execute(this::look);
                } catch (RejectedExecutionException e) {
                    stream.end(); // the listener comes back, and sees then
                }
            }
        }

        private synchronized void look() {
            isDue.set(false);
            ObjectNode node = mapper.createObjectNode().put("path", path);
            try {
                Line line = Line.readLeader(feed.client(), path);
                Line.Candidate leader = line.leader();
                if (leader != null) {
                    line.into(node.putObject("leader"), leader);
                }
            } catch (KeeperException.NoNodeException e) {
                // Nobody stands there yet.
            } catch (KeeperException e) {
                return; // the next change, or the end of the gap, brings another look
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

    /** Tells the last election of the servers, and each one that follows. */
    HttpAnswer elections() throws ApiException {
        String first = newest();
        return stream(stream -> {
            stream.send(Feed.event(null, "election", first));
            ofElections.add(stream);
        });
    }

    private String newest() throws ApiException {
        JsonNode newest = observation.chronicle().list().path(0);
        return newest.isMissingNode() ? "null" : newest.toString();
    }

    /** To be called every second. */
    void look() throws ApiException {
        if (!ofElections.isEmpty()) {
            String now = newest();
            if (!now.equals(lastElection)) {
                boolean isFirst = lastElection.isEmpty();
                lastElection = now;
                ofElections.forEach(stream -> stream.send(isFirst ? ":\n\n" : Feed.event(null, "election", now)));
            }
        }
    }

    /** To be called every ten seconds: shows who is still there, and ends what nobody listens to. */
    void tidy() {
        open.forEach(stream -> stream.send(":\n\n"));
        feeds.tidy();
    }
}
