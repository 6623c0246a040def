package io.matriarch.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.cli.Main;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.process.ProcessResult;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The memory that an import needs for each znode. */
@Timeout(300)
@VerifyTier
class LargeImportTest {
    private static final String ZNODE =
            "{\"path\":\"PATH\",\"data\":\"x\",\"acl\":[{\"scheme\":\"world\",\"id\":\"anyone\",\"perms\":\"cdrwa\"}]}";

    @Test
    void quarterMillionZnodes_arePlannedIn64Megabytes(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("k.json");
        try (Writer out = Files.newBufferedWriter(file)) {
            out.write("{\"format\":\"matriarch-subtree\",\"version\":1,\"root\":\"/k\",\"znodes\":[");
            out.write(ZNODE.replace("PATH", "/k"));
            for (int i = 0; i < 250_000; i++) {
                out.write(",\n" + ZNODE.replace("PATH", "/k/parent" + i / 1000 + (i % 1000 == 0 ? "" : "/child" + i)));
            }
            out.write("]}");
        }
        try (TestEnsemble server = TestEnsemble.start(1)) {
            ProcessResult result = ProcessCommand.java(
                            Main.class, "-Xmx64m", "-XX:+UseSerialGC", "-XX:+UseCompactObjectHeaders")
                    .arguments("shell", "--servers", server.connectString(), "import", "-n", file.toString())
                    .run(Duration.ofMinutes(4));
            assertThat(result.output()).contains("250001 created");
        }
    }
}
