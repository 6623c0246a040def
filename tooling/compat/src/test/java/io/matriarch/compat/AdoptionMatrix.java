package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import java.util.Collections;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The steps of {@code matriarch adopt} for three servers, one at a time. */
@Timeout(600)
class AdoptionMatrix {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    @Test
    void threeServers_moveThereAndBack() throws Exception {
        EnsembleProcess ensemble =
                SERVERS.create("three", Collections.nCopies(3, Flavor.APACHE), UnaryOperator.identity());
        assertThat(new Adoption(ensemble).thereAndBack().complaints()).isEmpty();
    }
}
