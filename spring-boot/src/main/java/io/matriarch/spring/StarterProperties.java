package io.matriarch.spring;

import io.matriarch.candidate.Layout;
import io.matriarch.candidate.internal.znode.ZnodeNaming;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;

/** The properties that decide whether and when the starter acts. They are needed before {@link CandidateProperties} is bound. */
record StarterProperties(
        @DefaultValue List<String> servers,
        boolean unguarded,
        boolean joinEarly,
        boolean rejoinAfterDataLoss,
        @Nullable Duration abandonAfter,
        int priority,
        @DefaultValue("matriarch") Layout layout,
        @DefaultValue List<Availability.State> stepDownWhen,
        @DefaultValue("20s") Duration shutdownTimeout) {
    private static final List<Layout> ELECTION_LAYOUTS =
            List.of(Layout.MATRIARCH, Layout.CURATOR_LATCH, Layout.CURATOR_SELECTOR, Layout.KAZOO, Layout.MESOS);

    StarterProperties {
        if (!ELECTION_LAYOUTS.contains(layout)) {
            throw new IllegalArgumentException(
                    "Invalid matriarch.candidate.layout " + layout + ": expected one of " + ELECTION_LAYOUTS);
        }
        if (priority < 0 || priority > ZnodeNaming.MAX_PRIORITY) {
            throw new IllegalArgumentException(
                    "Invalid matriarch.candidate.priority " + priority + ": expected 0 to " + ZnodeNaming.MAX_PRIORITY);
        }
        if (abandonAfter != null && (abandonAfter.isNegative() || abandonAfter.isZero())) {
            throw new IllegalArgumentException("Invalid matriarch.candidate.abandon-after " + abandonAfter
                    + ": expected a positive time, such as 10s");
        }
        if (shutdownTimeout.isNegative() || shutdownTimeout.toDays() > 0) {
            throw new IllegalArgumentException("Invalid matriarch.candidate.shutdown-timeout " + shutdownTimeout
                    + ": expected at least 0s and less than 24h");
        }
    }

    static StarterProperties of(Environment environment) {
        return Binder.get(environment).bindOrCreate(CandidateProperties.PREFIX, StarterProperties.class);
    }

    boolean hasServers() {
        return !String.join("", servers).isBlank() && !isDisabled();
    }

    /** The value {@code false} disables the connection, as is usual for Spring Boot's conditional properties. */
    boolean isDisabled() {
        return String.join("", servers).equalsIgnoreCase("false");
    }
}
