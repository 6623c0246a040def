package io.matriarch.console;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the unit tests of the page's JavaScript. */
@Timeout(120)
@VerifyTier
class PageScriptsTest {
    @Test
    void textIsFormattedWithoutLoss() {
        assumeTrue(ProcessCommand.find("node").isPresent(), "install Node.js to test the console's page");
        ProcessCommand.of("node", "src/test/js/page.test.mjs")
                .run(Duration.ofMinutes(2))
                .checked();
    }
}
