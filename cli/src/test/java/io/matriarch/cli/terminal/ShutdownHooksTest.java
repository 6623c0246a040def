package io.matriarch.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import org.junit.jupiter.api.Test;

/** What a signal may meet at any moment, told by a process that ends. */
@VerifyTier
class ShutdownHooksTest {
    private static final Thread HOOK = new Thread(() -> {});

    /** Adds and removes a hook while the process ends. */
    static final class Ending {
        public static void main(String[] args) {
            System.out.print(ShutdownHooks.add(HOOK) + " " + ShutdownHooks.remove(HOOK) + " ");
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(
                            () -> System.out.print(ShutdownHooks.add(HOOK) + " " + ShutdownHooks.remove(HOOK))));
        }
    }

    @Test
    void aProcessThatEndsTakesNoHookAndGivesNoneBack() throws Exception {
        assertThat(ProcessCommand.java(Ending.class).run().output()).isEqualTo("true true false false");
    }
}
