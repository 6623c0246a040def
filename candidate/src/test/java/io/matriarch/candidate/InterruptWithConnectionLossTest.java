package io.matriarch.candidate;

import io.matriarch.junit.ReleaseTier;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** As {@link InterruptTest}, but the request or its reply is then lost with the connection. */
@Timeout(300)
@Execution(ExecutionMode.CONCURRENT)
@ReleaseTier
class InterruptWithConnectionLossTest {
    @ParameterizedTest
    @EnumSource(InterruptedCall.class)
    void interruptedCall_leavesNothingBehind(InterruptedCall call, @TempDir Path directory) throws Exception {
        InterruptTrial.runAll(call, directory, true);
    }
}
