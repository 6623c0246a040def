package io.matriarch.candidate;

import io.matriarch.junit.ReleaseTier;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The slow cases of {@link InterruptTest}: a full queue, and a request or reply that is lost with the connection after the interrupt. */
@Timeout(300)
@Execution(ExecutionMode.CONCURRENT)
@ReleaseTier
class InterruptFaultsTest {
    @Test
    void interruptedTakeFromAFullHead_leavesNothingBehind(@TempDir Path directory) throws Exception {
        InterruptTrial.runAll(InterruptedCall.TAKE_FROM_BACKLOG_INTO_OVERFLOW, directory, false);
    }

    @ParameterizedTest
    @EnumSource(InterruptedCall.class)
    void interruptAndConnectionLoss_leavesNothingBehind(InterruptedCall call, @TempDir Path directory)
            throws Exception {
        InterruptTrial.runAll(call, directory, true);
    }
}
