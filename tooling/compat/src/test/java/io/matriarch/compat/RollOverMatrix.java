package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.Flavor;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Epochs end in mixed ensembles that ours leads. Under the Maven profile {@code matrix} only. */
@Timeout(600) // each wait in it has a bound of its own; this is for a machine that has much else to do
class RollOverMatrix {
    private static final int LAST_COUNTER = 2_000;

    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    /** Ours are a quorum: they go on together, and Apache's comes back. */
    @Test
    void oneZooKeeperAmongMatriarch() throws Exception {
        List<Flavor> flavors = List.of(Flavor.APACHE, Servers.underTest(), Servers.underTest());
        RollOver.Outcome outcome = new RollOver(SERVERS, "two-of-ours", flavors, LAST_COUNTER).run();
        assertThat(outcome.rollOvers()).isGreaterThan(1);
        assertThat(outcome.stepsDown()).isZero();
        assertThat(outcome.matriarch().errors()).isZero();
        assertThat(outcome.matriarch().reconnects()).isZero();
    }

    /** Ours alone is none: it steps down at the last id, as Apache's do. */
    @Test
    void oneMatriarchAmongZooKeeper() throws Exception {
        List<Flavor> flavors = List.of(Flavor.APACHE, Flavor.APACHE, Servers.underTest());
        RollOver.Outcome outcome = new RollOver(SERVERS, "one-of-ours", flavors, LAST_COUNTER).run();
        assertThat(outcome.rollOvers()).isZero();
        assertThat(outcome.stepsDown()).isPositive();
    }
}
