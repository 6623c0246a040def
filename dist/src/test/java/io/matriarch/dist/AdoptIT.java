package io.matriarch.dist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.dist.Installation.Answer;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The trial start of {@code adopt} for a stopped server. {@link AdoptionMatrix} tests running servers. */
class AdoptIT {
    @TempDir
    private Path directory;

    private Installation matriarch;

    @BeforeEach
    void install() throws IOException {
        matriarch = Installation.below(directory);
        shell(
                "chmod 755 .; mkdir -p zk/conf zk/logs zk/data/version-2; printf 'clientPort=0\\ndataDir=%s/zk/data\\n' \"$PWD\" > zk/conf/zoo.cfg;"
                        + " echo \"id -un > $PWD/zk/logs/user; env > $PWD/zk/logs/env\" > zk/conf/java.env");
    }

    @Test
    void optionThatTheJvmRejects_blocksTheMigration() {
        assertThat(adopt(0)).contains("trial start").doesNotContain("Limits that");
        shell("echo 'GC=ConcMarkSweep; JVMFLAGS=-XX:+Use${GC}GC' > zk/conf/zookeeper-env.sh");
        assertThat(adopt(1)).contains("UseConcMarkSweepGC");
    }

    @Test
    void check_isShortByDefault() {
        assertThat(matriarch
                        .run("matriarch", "server", "--check", "conf/zoo.cfg")
                        .out()
                        .lines())
                .hasSizeLessThan(25);
    }

    @Test
    void root_runsAUsersFilesOnlyAsThatUser() {
        assumeTrue("root".equals(System.getProperty("user.name")));
        shell("chown nobody zk/conf/java.env");
        assertThat(adopt(2)).contains("java.env", "another user").doesNotContain("can migrate", "Steps:");
        assertThat(directory.resolve("zk/logs/user")).doesNotExist();

        shell("chown -R nobody zk; echo 1 > zk/data/version-2/log.1; chmod 600 zk/data/version-2/log.1");
        matriarch.with("CALLERS_SECRET", "1");
        assertThat(adopt(1)).contains("log.1");
        assertThat(directory.resolve("zk/logs/user")).hasContent("nobody");
        assertThat(directory.resolve("zk/logs/env")).content().doesNotContain("CALLERS_SECRET");

        shell("rm zk/data/version-2/log.1");
        assertThat(adopt(0)).contains("as user nobody");
    }

    private void shell(String script) {
        ProcessCommand.shell(script).in(directory).run().checked();
    }

    private String adopt(int exitCode) {
        Answer answer =
                matriarch.run("matriarch", "adopt", directory.resolve("zk").toString());
        assertThat(answer.exit()).as(answer.toString()).isEqualTo(exitCode);
        return answer.out().replaceAll("\\s+", " ");
    }
}
