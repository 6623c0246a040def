package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An invalid argument fails in the call that passes it. */
@VerifyTier
class ArgumentsTest {
    private static final Schedule HOURLY = Schedule.every(Duration.ofHours(1));

    private final ElectionSession session = ElectionSession.builder("unused:1")
            .clientFactory((servers, timeout, watcher) -> {
                throw new IOException("this test needs no server");
            })
            .onWarning(what -> {})
            .start();

    @AfterEach
    void close() {
        session.close();
    }

    static Stream<String> invalidPaths() {
        return Stream.of("", "relative", "/settings/", "/a//b", "/a/../b", "/a\0", "/" + "x".repeat(100_000));
    }

    @Test
    void invalidPath_isRejectedByEveryRecipe() {
        List<Consumer<String>> recipes = List.of(
                session::candidacy,
                session::lock,
                session::readWriteLock,
                session::counter,
                session::group,
                session::queue,
                session::services,
                session::follow,
                path -> session.multiLock(List.of("/valid", path)),
                path -> session.semaphore(path, 1),
                path -> session.barrier(path, 1),
                path -> session.keep(path, new byte[0]),
                path -> session.watchContent(path, content -> {}),
                path -> session.watchTree(path, event -> {}),
                path -> session.job(path, HOURLY),
                path -> session.share(path, List.of("a")));
        invalidPaths()
                .forEach(path -> recipes.forEach(recipe -> assertThatThrownBy(() -> recipe.accept(path))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("Invalid path")));
    }

    @Test
    void invalidValues_areRejected() {
        List<String> tooMany =
                IntStream.range(0, 30_000).mapToObj(i -> "part-" + i).toList();
        Stream.<ThrowingCallable>of(
                        () -> session.share("/s", List.of("..")),
                        () -> session.share("/s", tooMany),
                        () -> session.job("/j", HOURLY).retryAbandoned(-1),
                        () -> session.queue("/q").add("a\0", new byte[0]),
                        () -> session.queue("/q").add("a", new byte[1 << 20]),
                        () -> session.candidacy("/e").healthy(() -> true, Duration.ofSeconds(1), Duration.ZERO))
                .forEach(call -> assertThatThrownBy(call).isInstanceOf(IllegalArgumentException.class));
    }

    @Test
    void nullIsRejected_withTheNameOfTheParameter() {
        Stream.<Map.Entry<String, ThrowingCallable>>of(
                        Map.entry("listener", () -> session.watchTree("/t", null)),
                        Map.entry("listener", () -> session.watchContent("/c", null)),
                        Map.entry("listener", () -> session.group("/g").watch(null)),
                        Map.entry("schedule", () -> session.job("/j", null, due -> {})),
                        Map.entry("work", () -> session.job("/j", HOURLY, null)),
                        Map.entry("work", () -> session.share("/s", List.of("a"), null)),
                        Map.entry("work", () -> session.candidacy("/e").whileLeading(null)),
                        Map.entry("content", () -> session.keep("/k", null)),
                        Map.entry("timeout", () -> session.lock("/l").tryAcquire((Duration) null)),
                        Map.entry(
                                "candidate",
                                () -> session.candidacy("/e").start().stepAsideFor(null)))
                .forEach(call -> assertThatThrownBy(call.getValue())
                        .isInstanceOf(NullPointerException.class)
                        .hasMessage(call.getKey()));
    }
}
