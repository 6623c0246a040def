package io.matriarch.spring;

import java.time.Duration;
import java.util.List;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;

/** The properties that decide whether and when the starter acts. They are needed before {@link CandidateProperties} is bound. */
record StarterProperties(
        @DefaultValue List<String> servers,
        boolean unguarded,
        boolean joinEarly,
        boolean rejoinAfterDataLoss,
        @DefaultValue("20s") Duration shutdownTimeout) {
    StarterProperties {
        if (shutdownTimeout.isNegative() || shutdownTimeout.toDays() > 0) {
            throw new IllegalArgumentException("Invalid matriarch.candidate.shutdown-timeout " + shutdownTimeout
                    + ": expected at least 0s and less than 24h");
        }
    }

    static StarterProperties of(Environment environment) {
        return Binder.get(environment).bindOrCreate(CandidateProperties.PREFIX, StarterProperties.class);
    }

    /** The value {@code false} disables the connection, as is usual for Spring Boot's conditional properties. */
    boolean hasServers() {
        String joined = String.join("", servers);
        return !joined.isBlank() && !joined.equalsIgnoreCase("false");
    }
}
