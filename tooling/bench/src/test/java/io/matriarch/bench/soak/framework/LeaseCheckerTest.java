package io.matriarch.bench.soak.framework;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class LeaseCheckerTest {
    private long nowNanos;
    private final LeaseChecker checker = new LeaseChecker(() -> nowNanos);

    @Test
    void leasesInTurnOrOnOtherResources_areSafe() {
        grant("a", 1, 1, 10).set(false);
        grant("a", 1, 1, 10); // a leader that reconnects leads again with its token
        grant("a", 1, 1, 10).set(false); // each run of a job reports the same lease
        grant("a", 2, 1, 11);
        grant("b", 1, 1, 5);
        assertThat(checker.violations()).isEmpty();
    }

    @Test
    void twoValidLeases_violate() {
        grant("a", 1, 1, 10);
        grant("a", 2, 1, 11);
        assertThat(checker.violations()).singleElement().asString().contains("instance 1", "instance 2");
    }

    @Test
    void overlap_isExcusedOnlyForTheGivenTime() {
        checker.excuseOverlapFor(Duration.ofNanos(100));
        grant("a", 1, 1, 10);
        grant("a", 2, 1, 11).set(false);
        assertThat(checker.violations()).isEmpty();
        nowNanos = 100;
        grant("a", 3, 1, 12);
        assertThat(checker.violations())
                .singleElement()
                .asString()
                .contains("instance 1", "instance 3")
                .doesNotContain("instance 2");
    }

    @Test
    void onePermitTooMany_violates() {
        grant("a", 1, 0.5, LeaseChecker.NO_TOKEN);
        grant("a", 2, 0.5, LeaseChecker.NO_TOKEN);
        assertThat(checker.violations()).isEmpty();
        grant("a", 3, 0.5, LeaseChecker.NO_TOKEN);
        assertThat(checker.violations()).hasSize(1);
    }

    @Test
    void fallingToken_violatesUnlessExcused() {

        grant("a", 1, 1, 0x20).set(false);
        grant("a", 1, 1, 0x10).set(false);
        checker.excuseFallingTokens();
        grant("a", 1, 1, 0x5);
        assertThat(checker.violations()).singleElement().asString().contains("0x20", "0x10");
    }

    @Test
    void fallingTokenWithoutALease_violates() {
        checker.fenced("deliveries", 0x20);
        checker.fenced("deliveries", 0x21);
        checker.fenced("deliveries", 0x10);
        assertThat(checker.violations()).singleElement().asString().contains("0x21", "0x10");
    }

    private AtomicBoolean grant(String resource, int instance, double share, long token) {
        AtomicBoolean isValid = new AtomicBoolean(true);
        checker.granted(new LeaseChecker.Lease(resource, "instance " + instance, share, token), isValid::get);
        return isValid;
    }
}
