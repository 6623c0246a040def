package io.matriarch.supervisor.elect;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * When to leave the election, and with which status.
 *
 * @param lostStatus the status after a lost leadership, or null for the command's own
 * @param skipStatus the status if another instance is ahead, or null to wait for it
 */
public record ExitPolicy(
        boolean isOnce,
        boolean isAgain,
        Duration rest,
        @Nullable Integer lostStatus,
        @Nullable Integer skipStatus) {}
