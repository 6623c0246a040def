package io.matriarch.candidate;

import io.matriarch.junit.VerifyTier;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Interrupts each blocking call at each of its requests, before and after the server applies the request. */
@Timeout(300)
@Execution(ExecutionMode.CONCURRENT)
@VerifyTier
class InterruptTest {
    @ParameterizedTest
    @EnumSource(
            value = InterruptedCall.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = "TAKE_FROM_BACKLOG_INTO_OVERFLOW")
    void interruptedCall_leavesNothingBehind(InterruptedCall call, @TempDir Path directory) throws Exception {
        InterruptTrial.runAll(call, directory, false);
    }
}
