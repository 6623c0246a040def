package io.matriarch.sim.world;

import io.matriarch.sim.net.MessageFate;

/** The faults that can hit a failover at one of its messages. */
enum FailoverFault {
    RESET(MessageFate.RESET),
    LOSS(MessageFate.LOST),
    /** One TCP retransmission. */
    DELAY_200_MS(MessageFate.delayed(200_000_000L)),
    /** Ends at about the time at which the servers give up. */
    DELAY_800_MS(MessageFate.delayed(800_000_000L)),
    /** Outlasts the failover, so that one direction of the connection is silent and the message then arrives late. */
    DELAY_3_S(MessageFate.delayed(3_000_000_000L)),
    KILL(MessageFate.DELIVERED),
    POWER_LOSS(MessageFate.DELIVERED);

    @SuppressWarnings("ImmutableEnumChecker") // a record of an enum and a long
    private final MessageFate fate;

    FailoverFault(MessageFate fate) {
        this.fate = fate;
    }

    MessageFate fate() {
        return fate;
    }

    boolean isCrash() {
        return this == KILL || this == POWER_LOSS;
    }

    /** Stops the server until it is started again. The machine of a killed server resets its connections; the other stays silent. */
    void crash(SimHost host) {
        if (this == KILL) {
            host.stop();
        } else {
            host.switchOff();
        }
    }
}
