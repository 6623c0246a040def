package io.matriarch.spring;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/** Logs each of the library's warnings at most once a minute. A session and all its elections report the same outage. */
final class ProblemLog {
    private static final Log LOG = LogFactory.getLog(Election.class);
    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Map<String, Long> loggedAtNanos = new HashMap<>();

    synchronized void warn(String message) {
        long now = System.nanoTime();
        loggedAtNanos.values().removeIf(at -> now - at >= PAUSE_NANOS);
        // An election adds this suffix to the session's message about rejected credentials.
        if (loggedAtNanos.putIfAbsent(message.replace("; retrying", ""), now) == null) {
            LOG.warn(message);
        }
    }
}
