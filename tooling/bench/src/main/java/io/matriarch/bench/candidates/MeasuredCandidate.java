package io.matriarch.bench.candidates;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.retry.RetryForever;

/** A candidate under measurement, which reports when it becomes leader. */
interface MeasuredCandidate {
    /** Gives up leadership. Whether the candidate also leaves the election depends on the library. */
    void leave();

    /** Releases all resources. */
    void end();

    /** The client library that implements the candidate. */
    enum Library {
        MATRIARCH("Matriarch") {
            @Override
            MeasuredCandidate enter(String servers, String path, int timeoutMillis, LongConsumer leadsAt) {
                Candidacy candidacy = Candidacy.builder(servers, path)
                        .sessionTimeout(Duration.ofMillis(timeoutMillis))
                        .ownWitness(false) // no process is killed here, and a shell would take CPU time from the
                        // measurement
                        .executor(THREADS)
                        .listener(event -> {
                            if (event instanceof CandidacyEvent.Leading) {
                                leadsAt.accept(System.nanoTime());
                            }
                        })
                        .start();
                return new MatriarchCandidate(candidacy);
            }
        },
        CURATOR("LeaderLatch") {
            @Override
            MeasuredCandidate enter(String servers, String path, int timeoutMillis, LongConsumer leadsAt) {
                CuratorFramework client = CuratorFrameworkFactory.newClient(
                        servers, timeoutMillis, timeoutMillis, new RetryForever(RETRY_MILLIS));
                client.start();
                LeaderLatch latch = new LeaderLatch(client, path, "bench");
                latch.addListener(new LeaderLatchListener() {
                    @Override
                    public void isLeader() {
                        leadsAt.accept(System.nanoTime());
                    }

                    @Override
                    public void notLeader() {
                        // Not measured.
                    }
                });
                try {
                    latch.start();
                } catch (Exception e) { // LeaderLatch.start declares Exception
                    throw new IllegalStateException(e);
                }
                return new Latch(client, latch);
            }
        };

        private static final int RETRY_MILLIS = 50;

        private static final Executor THREADS =
                new ThreadPoolExecutor(0, Integer.MAX_VALUE, 10, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
                    Thread thread = new Thread(task, "candidate");
                    thread.setDaemon(true);
                    return thread;
                });

        private final String label;

        Library(String label) {
            this.label = label;
        }

        String label() {
            return label;
        }

        /** Joins the election. {@code leadsAt} receives the {@link System#nanoTime} at which the candidate becomes leader. */
        abstract MeasuredCandidate enter(String servers, String path, int timeoutMillis, LongConsumer leadsAt);
    }

    /** A Matriarch candidacy. */
    record MatriarchCandidate(Candidacy candidacy) implements MeasuredCandidate {
        @Override
        public void leave() {
            candidacy.resign(Duration.ofHours(1));
        }

        @Override
        public void end() {
            candidacy.close();
        }
    }

    /** A Curator LeaderLatch. */
    record Latch(CuratorFramework client, LeaderLatch latch) implements MeasuredCandidate {
        @Override
        public void leave() {
            try {
                latch.close();
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void end() {
            if (latch.getState() == LeaderLatch.State.STARTED) {
                leave();
            }
            client.close();
        }
    }
}
