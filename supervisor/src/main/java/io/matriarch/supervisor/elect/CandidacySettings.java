package io.matriarch.supervisor.elect;

import io.matriarch.candidate.Layout;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The settings of an instance in an election.
 *
 * @param content the data that the instance publishes
 * @param http the address of {@code GET /leader}; null for none
 * @param health null for no health check
 */
public record CandidacySettings(
        String content,
        int priority,
        Layout layout,
        ExitPolicy exit,
        @Nullable InetSocketAddress http,
        @Nullable Health health) {
    /** A shell command that must succeed within {@code timeout} for the instance to stay in the election. */
    public record Health(String command, Duration interval, Duration timeout) {}
}
