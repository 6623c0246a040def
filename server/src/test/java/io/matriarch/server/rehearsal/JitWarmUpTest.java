package io.matriarch.server.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.ServerId;
import java.io.IOException;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JitWarmUpTest {
    /** Returns one letter for each step: i for idle, b for busy, R for a round, F for a failed one and M for the release of memory. */
    private static String steps(BooleanSupplier idle, BooleanSupplier fails) throws InterruptedException {
        StringBuilder steps = new StringBuilder();
        JitWarmUp.run(new ServerId(1), new JitWarmUp.Steps() {
            @Override
            public boolean isIdleAfter(long pauseMillis) {
                boolean isIdle = idle.getAsBoolean();
                steps.append(isIdle ? 'i' : 'b');
                return isIdle;
            }

            @Override
            public void runRound() throws IOException {
                if (fails.getAsBoolean()) {
                    steps.append('F');
                    throw new IOException("no loopback interface");
                }
                steps.append('R');
            }

            @Override
            public void releaseMemory() {
                steps.append('M');
            }
        });
        return steps.toString();
    }

    @Test
    void everyRoundWaitsForAnIdleServer() throws InterruptedException {
        Random random = new Random(1);
        assertThat(steps(random::nextBoolean, () -> false))
                .contains("b")
                .matches("(b*iR){" + JitWarmUp.ROUNDS + "}b*iM");
    }

    @Test
    void repeatedFailuresEndIt() throws InterruptedException {
        assertThat(steps(() -> true, () -> true)).isEqualTo("iF".repeat(JitWarmUp.MAX_FAILURES) + "iM");
    }

    @Test
    void aServerThatIsNeverIdleIsLeftAlone() throws InterruptedException {
        assertThat(steps(() -> false, () -> false)).isEqualTo("b".repeat(JitWarmUp.MAX_BUSY_CHECKS));
    }

    @ParameterizedTest
    @CsvSource({
        "2,900,0.05,0.1,true",
        "2,900,0.05,-1,true",
        "1,900,0.05,0.1,false",
        "2,100,0.05,0.1,false",
        "8,900,0.5,0.1,false",
        "8,900,0.05,0.95,false"
    })
    void eachResourceMustBeSpare(int processors, long freeMegabytes, double ownCpu, double hostCpu, boolean isEnough) {
        assertThat(new SpareCapacity(processors, freeMegabytes << 20, 1L << 30, ownCpu, hostCpu).isEnough())
                .isEqualTo(isEnough);
    }

    @Test
    void aSmallContainerHasNoRoomForTheCompilers() {
        assertThat(new SpareCapacity(8, 180L << 20, 64L << 20, 0, 0).isEnough()).isFalse();
    }
}
