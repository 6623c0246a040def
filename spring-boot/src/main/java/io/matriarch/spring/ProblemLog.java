package io.matriarch.spring;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/** Logs the library's warnings without repeating the last one. Every election of a session reports the same outage. */
final class ProblemLog {
    private static final Log LOG = LogFactory.getLog(Election.class);

    private String last = "";

    synchronized void warn(String message) {
        if (!message.equals(last)) {
            last = message;
            LOG.warn(message);
        }
    }

    synchronized void reset() {
        last = "";
    }
}
