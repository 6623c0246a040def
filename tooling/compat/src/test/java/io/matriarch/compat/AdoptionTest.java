package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The steps of {@code matriarch adopt} for a server that stands alone; {@code AdoptionMatrix} has an ensemble. */
@Timeout(240)
@VerifyTier
class AdoptionTest {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    @Test
    void aServerThatStandsAlone_movesThereAndBack() throws Exception {
        EnsembleProcess ensemble =
                SERVERS.create("alone", Collections.nCopies(1, Flavor.APACHE), UnaryOperator.identity());
        ensemble.startAll(Clients.SERVING_BOUND);
        try (Writer writer = new Writer(ensemble.connectString(), "/written", Duration.ofMillis(10));
                Adoption adoption = new Adoption(ensemble, () -> Adoption.awaitWrites(List.of(writer)))) {
            Adoption.awaitWrites(List.of(writer));
            adoption.allServers();
            adoption.rollBackServers();
            assertThat(adoption.losses(List.of(writer))).isEmpty();
        }
    }
}
