package io.matriarch.candidate.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Classifies process trees in a copy of /proc. A tree lists the ancestors from PID 1 down; commas separate their arguments. */
class ContainerLifetimeTest {
    @TempDir
    private Path proc;

    private Optional<String> classify(String tree) throws IOException {
        int pid = 0;
        for (String command : tree.split(" > ", -1)) {
            Path process = Files.createDirectories(proc.resolve(Integer.toString(pid + 1)));
            Files.writeString(process.resolve("status"), "Name:\tx\nPPid:\t" + pid + "\n");
            Files.writeString(process.resolve("cmdline"), command.replace(',', '\0') + "\0");
            pid++;
        }
        Files.writeString(Files.createDirectories(proc.resolve("self")).resolve("status"), "PPid:\t" + pid + "\n");
        return ContainerLifetime.whyItEndsWith(pid + 1, proc);
    }

    @Test
    void pidOne_isDetectedWithoutProc() {
        assertThat(ContainerLifetime.whyItEndsWith(1, proc)).isPresent();
        assertThat(ContainerLifetime.whyItEndsWith(7, proc)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/bin/sh,-c,java -jar app.jar",
                "bash,-ec,until ready; do sleep 1; done; $JAVA_HOME/bin/java -jar app.jar; echo stopped",
                "sh,-c,matriarch elect -- sleep 100",
                "sh,-c,./start # restart; sleep 1",
                "/sbin/docker-init,--,java",
                "dumb-init,java",
                "/usr/bin/tini,--,sh > sh,-c,java -jar app.jar"
            })
    void ancestorsThatExitWithTheProcess_areDetected(String tree) throws IOException {
        assertThat(classify(tree)).get().asString().contains("PID 1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/sbin/init",
                "s6-svscan > s6-supervise,app",
                "/lib/systemd/systemd > sh,-c,java -jar app.jar",
                "tini,--,supervisord > python3,supervisord",
                "bash",
                "bash,-l",
                "sh,-c,java -jar app.jar; status=$?; sleep 1; exit $status",
                "sh,-c,while true; do java -jar app.jar; done",
                "tini,--,sh > sh,-c,java -jar app.jar; sleep 1",
                "sh,missing.sh"
            })
    void otherAncestors_areAssumedToKeepRunning(String tree) throws IOException {
        assertThat(classify(tree)).isEmpty();
    }

    @Test
    void scriptFile_isInspected() throws IOException {
        Path script = Files.createDirectories(proc.resolve("1/cwd")).resolve("run.sh");
        Files.writeString(script, "#!/bin/sh\nsleep 5\njava -jar app.jar\n");
        assertThat(classify("/bin/sh,./run.sh")).isPresent();
        Files.writeString(script, "#!/bin/sh\njava -jar app.jar\nsleep 1\n");
        assertThat(classify("/bin/sh," + script)).isEmpty();
    }
}
