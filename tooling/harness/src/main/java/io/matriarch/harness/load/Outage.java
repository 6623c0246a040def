package io.matriarch.harness.load;

import java.time.Duration;

/**
 * The time during which writes were unavailable after a fault.
 * @param ofServing time until a write by a client of an unaffected server was acknowledged
 * @param ofMoving time until a write by a client of the failed server was acknowledged by any server; zero if no server failed
 */
public record Outage(Duration ofServing, Duration ofMoving) {}
