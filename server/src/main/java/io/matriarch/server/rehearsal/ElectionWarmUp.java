package io.matriarch.server.rehearsal;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warms up the election code. Three in-memory servers elect a leader, transfer leadership, lose the leader and elect another. A server may
 * run for months before it first leads, and the JVM would then load and link that code during the outage. This takes about 40% of the event
 * loop's busy time in a failover.
 *
 * <p>The warm-up does not touch the real server, files or sockets. It feeds events to separate cores, as the simulator does.
 */
public final class ElectionWarmUp {
    /** System property: {@code -Dmatriarch.rehearsal=false} disables the warm-up. */
    static final String PROPERTY = "matriarch.rehearsal";

    /** The delay lets startup finish first, so that the warm-up does not compete with it for CPU. */
    private static final long DELAY_MILLIS = 2_000;

    private static final long LIMIT_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);
    private static final int LEADERS = 3;
    private static final Logger LOG = LoggerFactory.getLogger("io.matriarch.server.internal.warmup.ElectionWarmUp");
    private static final AtomicBoolean HAS_BEGUN = new AtomicBoolean();

    private ElectionWarmUp() {}

    /** Starts the warm-up on a background thread after a short delay. Runs at most once per process. */
    public static void begin() {
        if (!"false".equals(System.getProperty(PROPERTY)) && HAS_BEGUN.compareAndSet(false, true)) {
            Thread thread = new Thread(ElectionWarmUp::runLater, "matriarch-warm-up");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private static void runLater() {
        try {
            TimeUnit.MILLISECONDS.sleep(DELAY_MILLIS);
            run(LEADERS, LIMIT_NANOS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.debug("the election warm-up failed; the server is not affected", e);
        }
    }

    /**
     * Runs until {@code leaders} leaders have been established, by election or transfer, or until {@code limitNanos} have elapsed.
     *
     * @return the number of leaders that reached a quorum and committed a write
     */
    static int run(int leaders, long limitNanos) {
        long beganNanos = System.nanoTime();
        int led = 0;
        while (led < leaders && System.nanoTime() - beganNanos < limitNanos) {
            WarmUpEnsemble ensemble = new WarmUpEnsemble(led);
            led += ensemble.elects() && ensemble.transfersLeadership() ? 2 : 0;
            ensemble.losesLeader();
            if (!ensemble.elects()) {
                throw new IllegalStateException(
                        "two of three servers elected no leader within " + WarmUpEnsemble.MAX_STEPS + " steps");
            }
            led++;
        }
        return led;
    }
}
