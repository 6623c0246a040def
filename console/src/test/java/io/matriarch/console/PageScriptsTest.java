package io.matriarch.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the unit tests of the page's JavaScript. */
@Timeout(120)
class PageScriptsTest {
    @Test
    void textIsFormattedWithoutLoss(@TempDir Path directory) throws Exception {
        Path output = directory.resolve("output");
        Process node;
        try {
            node = new ProcessBuilder("node", "src/test/js/page.test.mjs")
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
        } catch (IOException e) {
            node = abort("install Node.js to test the console's page");
        }
        try {
            int exitCode = node.waitFor();
            assertThat(exitCode).as(Files.readString(output)).isZero();
        } finally {
            node.destroyForcibly();
        }
    }
}
