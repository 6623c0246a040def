package io.matriarch.bench.soak.framework;

import io.matriarch.harness.await.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The assertions and waits that end a run if an event or a fault does not have its effect. */
public final class Checks {
    /** Far above the duration of any step, also on a busy machine. */
    public static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final Duration INTERVAL = Duration.ofMillis(25);

    /** A condition that is false while its server cannot be reached. */
    public interface Condition {
        boolean holds() throws IOException;
    }

    private Checks() {}

    @SuppressWarnings("AnnotateFormatMethod")
    public static void require(boolean condition, String format, Object... arguments) {
        if (!condition) {
            throw new IllegalStateException(String.format(Locale.ROOT, format, arguments));
        }
    }

    public static void await(String expectation, Condition condition) {
        AtomicReference<@Nullable IOException> lastFailure = new AtomicReference<>();
        boolean isMet = Await.isTrueWithin(TIMEOUT, INTERVAL, () -> {
            try {
                lastFailure.set(null);
                return condition.holds();
            } catch (IOException e) {
                lastFailure.set(e);
                return false;
            }
        });
        if (!isMet) {
            throw new IllegalStateException("timeout while waiting until " + expectation, lastFailure.get());
        }
    }
}
