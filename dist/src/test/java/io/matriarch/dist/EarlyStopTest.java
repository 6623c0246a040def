package io.matriarch.dist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A container that is stopped during its startup scripts exits, instead of running until the end of its grace period. */
@VerifyTier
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
        assumeTrue(ProcessCommand.shell(AS_PID_ONE + "true").succeeds(), "needs PID namespaces");
        Path standIn = Files.writeString(tools.resolve(program), "#!/bin/sh\nkill -TERM 1\n");
        assertThat(standIn.toFile().setExecutable(true)).isTrue();
        ProcessCommand script = ProcessCommand.of((AS_PID_ONE + command).split(" "))
                .firstOnPath(tools)
                .env("ZOO_CONF_DIR", tools.toString())
                .env("ZOO_DATA_DIR", tools.toString());

        assertThat(Installation.run(script).exit()).isEqualTo(143);
    }
}
