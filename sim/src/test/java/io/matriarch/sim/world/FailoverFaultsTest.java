package io.matriarch.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.ReleaseTier;
import io.matriarch.sim.world.FailoverTrial.Injection;
import io.matriarch.sim.world.FailoverTrial.Message;
import io.matriarch.sim.world.FailoverTrial.Setup;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Injects every {@link FailoverFault} at every message of a failover, including those that open connections, with the default timeouts.
 * "Faults during a failover" in docs/internals/testing.md has the bounds.
 *
 * <ul>
 *   <li>Reset: The connection breaks, the messages in flight are lost, and both sides notice.
 *   <li>Loss: A quorum connection drops everything from this message on, and neither side notices. An election connection drops one
 *       notification. A SYN is retransmitted after 1 s.
 *   <li>Delay: The message and those behind it are 0.2, 0.8 or 3 s late. This is also the effect of a lost TCP segment.
 *   <li>Second crash: A server is killed or powered off. One of three servers restarts after 100 ms, because no quorum is left.
 * </ul>
 *
 * <p>By default, it runs three setups. {@code -Dmatriarch.seeds=N} runs all eight with N seeds: three and five servers, a killed or
 * powered-off leader, with and without writers. {@code -Dmatriarch.seed} is the first seed.
 */
@ReleaseTier
class FailoverFaultsTest {
    private static final int SEEDS = Integer.getInteger("matriarch.seeds", 0);
    private static final long FIRST_SEED = Long.getLong("matriarch.seed", 1);
    private static final long GOAL_MILLIS = 2_000;

    /**
     * A power loss takes up to 0.8 s to detect. If only the messages to the next leader then stall, and it needs their sender, its lease
     * lasts 0.6 s, and it tolerates the stall for another 0.8 s.
     */
    private static final long ONE_WAY_STALL_MILLIS = 2_400;

    static Stream<Setup> setups() {
        if (SEEDS == 0) {
            return Stream.of(
                    new Setup(FIRST_SEED, 3, FailoverFault.KILL, 3),
                    new Setup(FIRST_SEED + 1, 3, FailoverFault.POWER_LOSS, 0),
                    new Setup(FIRST_SEED + 2, 5, FailoverFault.KILL, 1));
        }
        List<Setup> setups = new ArrayList<>();
        LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS).forEach(seed -> {
            for (FailoverFault crash : List.of(FailoverFault.KILL, FailoverFault.POWER_LOSS)) {
                IntStream.of(3, 5).forEach(servers -> {
                    setups.add(new Setup(seed, servers, crash, 0));
                    setups.add(new Setup(seed, servers, crash, 3));
                });
            }
        });
        return setups.stream();
    }

    @ParameterizedTest
    @MethodSource("setups")
    void aCrashAndOneMoreFaultCostAtMostTwoSeconds(Setup setup) {
        FailoverTrial plain = new FailoverTrial(setup, null, null);
        assertThat(plain.outageMillis()).isLessThan(GOAL_MILLIS / 2);
        assertThat(plain.messages()).hasSizeGreaterThan(10 * setup.servers() - 10);
        Map<FailoverFault, Long> worst = new EnumMap<>(FailoverFault.class);
        List<String> failures = new ArrayList<>();
        List<Injection> injections = injections(setup, plain);
        for (Injection injection : injections) {
            FailoverTrial trial = new FailoverTrial(setup, injection, null);
            long millis = trial.outageMillis();
            Message message = plain.messages().get(injection.position());
            assertThat(trial.messages().get(injection.position()))
                    .as("the trial is deterministic")
                    .hasToString(message.toString());
            worst.merge(injection.fault(), millis, Math::max);
            if (millis > boundMillis(setup, injection.fault())) {
                failures.add(injection + " at " + message + ": " + millis + " ms");
            }
        }
        System.out.printf(
                "%s: %d messages, %d trials, worst %s%n",
                setup, plain.messages().size(), injections.size(), worst);
        assertThat(failures).isEmpty();
    }

    private static long boundMillis(Setup setup, FailoverFault fault) {
        boolean isException =
                setup.servers() == 3 && setup.crash() == FailoverFault.POWER_LOSS && fault == FailoverFault.DELAY_3_S;
        return isException ? ONE_WAY_STALL_MILLIS : GOAL_MILLIS;
    }

    /** The short run crashes only the sender and the receiver of each message, and the full run each surviving server. */
    private static List<Injection> injections(Setup setup, FailoverTrial plain) {
        List<Injection> injections = new ArrayList<>();
        for (int position = 0; position < plain.messages().size(); position++) {
            Message message = plain.messages().get(position);
            for (FailoverFault fault : FailoverFault.values()) {
                if (!fault.isCrash()) {
                    injections.add(new Injection(position, fault, 0));
                    continue;
                }
                for (int sid = 1; sid <= setup.servers(); sid++) {
                    if (sid != plain.lostLeader() && (SEEDS > 0 || sid == message.from() || sid == message.to())) {
                        injections.add(new Injection(position, fault, sid));
                    }
                }
            }
        }
        return injections;
    }
}
