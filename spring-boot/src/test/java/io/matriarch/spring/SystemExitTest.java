package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.CandidacyEvent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.event.EventListener;

/** {@code System.exit} never returns, so shutdown must not wait for its caller. Each application has its own process. */
class SystemExitTest extends ApplicationFixture {
    private static final int EXIT_CODE = 7;

    static class InRunner implements CommandLineRunner {
        @Override
        @LeaderOnly
        public void run(String... arguments) {
            System.exit(EXIT_CODE);
        }
    }

    static class InJob {
        @ScheduledOnce(name = "job", every = "1s")
        public void run() {
            System.exit(EXIT_CODE);
        }
    }

    static class InListener {
        @EventListener
        void on(CandidacyEvent.Leading event) {
            System.exit(EXIT_CODE);
        }
    }

    @ImportAutoConfiguration(CandidateAutoConfiguration.class)
    static class Main {
        public static void main(String[] arguments) throws Exception {
            new SpringApplicationBuilder(Main.class, Class.forName(arguments[0]))
                    .web(WebApplicationType.NONE)
                    .run(arguments);
            Thread.currentThread().join();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {InRunner.class, InJob.class, InListener.class})
    void exit_doesNotWaitForTheShutdownTimeout(Class<?> bean, @TempDir Path directory) throws Exception {
        Path log = directory.resolve("log");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx128m",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        bean.getName(),
                        "--logging.level.io.matriarch.spring=warn",
                        "--matriarch.candidate.servers=" + ensemble.connectString(),
                        "--matriarch.candidate.path=" + path,
                        "--matriarch.candidate.own-witness=false",
                        "--matriarch.candidate.shutdown-timeout=1h")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        closeLater(process::destroyForcibly);
        assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .as("exited")
                .isTrue();
        assertThat(Files.readString(log)).doesNotContain("interrupt");
        assertThat(process.exitValue()).isEqualTo(EXIT_CODE);
    }
}
