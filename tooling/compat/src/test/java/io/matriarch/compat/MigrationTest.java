package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.junit.VerifyTier;
import java.util.Collections;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** docs/guide/migration.md with the newest release; the version matrix has the others. */
@Timeout(180)
@VerifyTier
class MigrationTest {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    @Test
    void oneServerAtATimeThereAndBack() throws Exception {
        EnsembleProcess ensemble =
                SERVERS.create("there-and-back", Collections.nCopies(3, Flavor.APACHE), UnaryOperator.identity());
        assertThat(new Migration(ensemble).thereAndBack().complaints()).isEmpty();
    }
}
