package io.matriarch.compat.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@VerifyTier
class LargeCloseTest {
    @Test
    void theControlOfAFullTreeDeletesTheSameNumberOfZnodes(@TempDir Path directory) throws Exception {
        TreeFilling full = new TreeFilling(TreeFilling.FULL, TreeFilling.Shape.EPHEMERAL, 8, Integer.MAX_VALUE, 10_000);
        Scenario scenario = new Scenario(1, full, false, List.of(), 0, Scenario.Restart.NEVER, 0);

        LargeClose close = new LargeClose(123, 0, null).withControl(scenario, directory, 1, Duration.ofSeconds(60));

        assertThat(close.describe()).as("%s", close).contains("123 znodes", "on ZooKeeper for");
    }
}
