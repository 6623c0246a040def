package io.matriarch.bench.soak.recipes;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The problems that one instance reports, through each of the three channels. A cause is named as in the tag of the metric.
 *
 * @param problems the messages of {@code problems()}, by cause
 * @param warned the causes that had a warning with the message of their problem
 * @param measured the causes whose gauge is above zero
 */
record Health(String instance, Map<String, String> problems, Set<String> warned, Set<String> measured) {
    static final String UNREACHABLE = "unreachable";
    static final String DATA_LOST = "data_lost";

    /** Returns what is missing from a full report of this cause. */
    Optional<String> gapInReportOf(String cause) {
        if (!problems.containsKey(cause)) {
            return Optional.of(instance + " does not report " + cause + (problems.isEmpty() ? "" : " but " + problems));
        }
        if (!warned.contains(cause)) {
            return Optional.of(instance + " has no warning for " + cause);
        }
        return measured.contains(cause) ? Optional.empty() : Optional.of(instance + " has no metric for " + cause);
    }

    /** Returns what the instance reports although it is not true. {@code trueCause} is null if all is well. */
    Optional<String> falseReport(@Nullable String trueCause) {
        Set<String> causes = new TreeSet<>(problems.keySet());
        causes.addAll(measured);
        causes.removeIf(cause -> cause.equals(trueCause));
        return causes.isEmpty()
                ? Optional.empty()
                : Optional.of(instance + " still reports " + causes + " " + problems.values());
    }
}
