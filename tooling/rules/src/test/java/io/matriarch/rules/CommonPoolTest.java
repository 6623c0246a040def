package io.matriarch.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.AccessTarget.MethodCallTarget;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import io.matriarch.junit.VerifyTier;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** The JVM's common pool may have only two threads, and an application that embeds Matriarch can occupy both. */
@VerifyTier
class CommonPoolTest {
    @Test
    void librariesAndCommands_nameTheExecutorOfEachTask() {
        assertThat(MainClasses.ALL.stream()
                        .filter(type -> type.getName().matches("io\\.matriarch\\.(server|candidate|testkit|cli)\\..*"))
                        .flatMap(type -> type.getMethodCallsFromSelf().stream())
                        .filter(call -> usesCommonPool(call.getTarget()))
                        .map(JavaMethodCall::getSourceCodeLocation))
                .isEmpty();
    }

    private static boolean usesCommonPool(MethodCallTarget method) {
        return method.getOwner().getPackageName().equals(CompletionStage.class.getPackageName())
                && method.getName().matches(".*Async|delayedExecutor|commonPool")
                && method.getRawParameterTypes().stream().noneMatch(type -> type.isEquivalentTo(Executor.class));
    }
}
