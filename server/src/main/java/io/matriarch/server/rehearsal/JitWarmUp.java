package io.matriarch.server.rehearsal;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.ServerId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has the JVM compile the code for requests and failover, by running temporary ensembles while the real server is idle (ADR 10). */
final class JitWarmUp {
    /** Together, the rounds must exceed the launcher's {@code Tier4InvocationThreshold} for code that runs once per write. */
    static final int ROUNDS = 14;

    static final int MAX_FAILURES = 3;
    /** A server that is never idle compiles its code by itself. */
    static final int MAX_BUSY_CHECKS = 57;

    /** A check reads several files and leaves garbage, so the pauses grow quadratically, to ten minutes in total. */
    private static final long FIRST_PAUSE_MILLIS = 10;

    private static final Logger LOG = LoggerFactory.getLogger(JitWarmUp.class);

    /** The steps of the warm-up, which all block. */
    interface Steps {
        boolean isIdleAfter(long pauseMillis) throws InterruptedException;

        void runRound() throws IOException, InterruptedException;

        void releaseMemory() throws InterruptedException;
    }

    private JitWarmUp() {}

    /** Runs the warm-up for a real server. */
    static void run(ServerConfig config, Supplier<PeerStatus> status) throws InterruptedException {
        BooleanSupplier isServing = () -> status.get().isServing();
        run(config.self(), new Steps() {
            private LoopbackEnsemble.@Nullable Tls tls;

            @Override
            public boolean isIdleAfter(long pauseMillis) throws InterruptedException {
                TimeUnit.MILLISECONDS.sleep(pauseMillis);
                return SpareCapacity.measure().isEnough() && isServing.getAsBoolean();
            }

            @Override
            public void runRound() throws IOException, InterruptedException {
                if (tls == null) {
                    tls = LoopbackEnsemble.Tls.like(config);
                }
                WarmUpRound.run(tls, isServing);
            }

            @Override
            public void releaseMemory() throws InterruptedException {
                UnusedMemory.release(status.get());
            }
        });
    }

    static void run(ServerId self, Steps steps) throws InterruptedException {
        if (!awaitIdle(steps)) {
            return;
        }
        LOG.info("server {} is idle and starts its JIT warm-up; -D{}=false disables it", self, ElectionWarmUp.PROPERTY);
        int rounds = 0;
        List<Exception> failures = new ArrayList<>();
        do {
            try {
                steps.runRound();
                rounds++;
            } catch (IOException | RuntimeException e) {
                failures.add(e);
            }
        } while (awaitIdle(steps) && rounds < ROUNDS && failures.size() < MAX_FAILURES);
        steps.releaseMemory();
        LOG.info(
                "server {} has finished its JIT warm-up after {} of {} rounds{}",
                self,
                rounds,
                ROUNDS,
                failures.isEmpty() ? "" : "; this affects only its speed: " + failures.get(0));
    }

    private static boolean awaitIdle(Steps steps) throws InterruptedException {
        for (int check = 0; check < MAX_BUSY_CHECKS; check++) {
            if (steps.isIdleAfter(FIRST_PAUSE_MILLIS * check * check)) {
                return true;
            }
        }
        return false;
    }
}
