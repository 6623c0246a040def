package io.matriarch.compat.parity;

import static io.matriarch.compat.parity.EventParameter.AT;
import static io.matriarch.compat.parity.EventParameter.COUNT;
import static io.matriarch.compat.parity.EventParameter.DISK;
import static io.matriarch.compat.parity.EventParameter.DROP;
import static io.matriarch.compat.parity.EventParameter.FOR;
import static io.matriarch.compat.parity.EventParameter.KB;
import static io.matriarch.compat.parity.EventParameter.KBIT;
import static io.matriarch.compat.parity.EventParameter.MILLIS;
import static io.matriarch.compat.parity.EventParameter.MISTAKE;
import static io.matriarch.compat.parity.EventParameter.ORDER;
import static io.matriarch.compat.parity.EventParameter.PROBE;
import static io.matriarch.compat.parity.EventParameter.REPLY;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The things that operators and their platforms do, each with the names of its parameters. {@link EventParameter} has their values. */
public enum EventKind {
    /** SIGKILL, and a start after some time. */
    KILL(AT, FOR),
    /** SIGKILL, and a start only after the step's other events, once the others serve. The step does not finish if they never do. */
    DIE(AT),
    /** SIGTERM, and a start after some time. */
    STOP(AT, FOR),
    /** SIGSTOP, and SIGCONT after some time. */
    FREEZE(AT, FOR),
    /** SIGTERM, and an immediate start. */
    RESTART(AT),
    /** Restarts all servers in turn. With new disks, this is a rollout of pods on emptyDir volumes. */
    ROLL(PROBE, DISK, ORDER),
    /** Limits and delays the links between one server and the others. */
    SLOW_LINK(AT, FOR, KBIT, MILLIS),
    /** Resets the connections between one server and the others, as a firewall does that loses its state. */
    RESET_LINK(AT),
    /** Silently drops packets between one server and others. Clients still reach it. */
    CUT_LINK(AT, FOR, DROP),
    /** Adds latency to each fsync. */
    SLOW_DISK(AT, FOR, MILLIS),
    /** Restarts a server with an empty data directory. */
    REPLACE_DISK(AT),
    /** Adds voters in one change, with the lowest unused ids. A server that was removed earlier can return with its old disk. */
    GROW(DISK, COUNT),
    /** Removes a voter. */
    SHRINK(AT),
    /** Makes the lookups of all other servers fail. As in a container, a server has its own name in /etc/hosts. */
    DNS_OUTAGE(FOR, REPLY),
    /** Restarts a server with another IP address under the same name. */
    CHANGE_ADDRESS(AT),
    /** Sends large writes to the leader. */
    BURST(KB),
    /** Leaves the ensemble alone. */
    IDLE(FOR),
    /** Restarts a server with a wrong {@code zoo.cfg}. This event and the following ones last until the end of the sequence. */
    MISCONFIGURE(AT, MISTAKE),
    /** Restarts all servers with empty disks and without server lines, as after scaling a deployment of one server. */
    SEPARATE,
    /** Makes one server's copy of a protected znode differ from the other copies. */
    CORRUPT(AT),
    /** Omits a member from the operator's list of servers. */
    UNLIST(AT);

    /** The events that only {@link SequenceGenerator#generateWithMistakes} draws. */
    static final Set<EventKind> MISTAKES = Set.of(MISCONFIGURE, SEPARATE, CORRUPT, UNLIST);

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<EventParameter> parameters;

    EventKind(EventParameter... parameters) {
        this.parameters = List.of(parameters);
    }

    List<EventParameter> parameters() {
        return parameters;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
