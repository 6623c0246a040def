package io.matriarch.dist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A container that is stopped during its startup scripts exits, instead of running until the end of its grace period. */
class EarlyStopTest {
    private static final String AS_PID_ONE = "unshare --user --map-root-user --pid --fork --kill-child --mount-proc ";

    /** A stand-in for the first program that the script calls sends the signal. */
    @ParameterizedTest
    @CsvSource({
        "sh src/bin/matriarch backup, readlink",
        "sh src/bin/zkServer.sh start-foreground, readlink",
        "bash container/docker-entrypoint.sh true, find"
    })
    void script_exitsOnSigterm(String command, String program, @TempDir Path tools) throws Exception {
        assumeTrue(
                Installation.run(new ProcessBuilder("sh", "-c", AS_PID_ONE + "true"))
                                .exit()
                        == 0,
                "needs PID namespaces");
        Path standIn = Files.writeString(tools.resolve(program), "#!/bin/sh\nkill -TERM 1\n");
        assertThat(standIn.toFile().setExecutable(true)).isTrue();
        ProcessBuilder script = new ProcessBuilder((AS_PID_ONE + command).split(" "));
        script.environment().put("PATH", tools + ":" + System.getenv("PATH"));
        script.environment().put("ZOO_CONF_DIR", tools.toString());
        script.environment().put("ZOO_DATA_DIR", tools.toString());

        assertThat(Installation.run(script).exit()).isEqualTo(143);
    }
}
