package io.matriarch.compat.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.compat.Servers;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.junit.VerifyTier;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** With skipACL=yes every step of the script about access comes to the same on ours as on Apache's server (CLIENT-22, CLIENT-A12). */
@Timeout(120)
@VerifyTier
class SkippedAclTest {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    @Test
    void nobodyIsKeptOutAndListsAreStillKept() throws Exception {
        List<Step> steps = new ArrayList<>(AclSteps.world());
        steps.addAll(AclSteps.digest());
        List<String> expected = Stage.play(steps, start("apache", Flavor.APACHE));
        assertThat(expected).as("the oracle skips").noneMatch(line -> line.contains("NoAuth"));

        assertThat(Stage.play(steps, start("ours", Servers.underTest()))).isEqualTo(expected);
    }

    private static String start(String name, Flavor flavor) {
        EnsembleProcess alone = SERVERS.start(name, List.of(flavor), options -> options.withSetting("skipACL", "yes"));
        return DifferentialTest.connectString(alone.server(1));
    }
}
