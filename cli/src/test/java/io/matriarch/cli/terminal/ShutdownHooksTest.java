package io.matriarch.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** What a signal may meet at any moment, told by a process that ends. */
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
        Process ending = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Ending.class.getName())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(ending.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo("true true false false");
    }
}
