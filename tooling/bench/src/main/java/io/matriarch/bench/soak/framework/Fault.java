package io.matriarch.bench.soak.framework;

import java.time.Duration;
import java.util.Locale;

/** The faults of all scenarios. Each is an action on a target. T is the session timeout. */
public enum Fault {
    /** All servers are killed, and started after T/2. */
    OUTAGE_HALF(Action.KILL, Target.ALL_SERVERS),
    /** The same for T. */
    OUTAGE_1(Action.KILL, Target.ALL_SERVERS),
    /** The same for 2T. The clients give up sessions that the restarted servers still hold. */
    OUTAGE_2(Action.KILL, Target.ALL_SERVERS),
    /** The same for 4T. */
    OUTAGE_4(Action.KILL, Target.ALL_SERVERS),
    /** A majority of the servers is killed, and started after 2T. */
    LOST_QUORUM(Action.KILL, Target.MAJORITY),
    ROLLING_RESTART(Action.STOP, Target.ALL_SERVERS),
    RESTORE(Action.RESTORE, Target.ALL_SERVERS),
    RECOVER(Action.RECOVER, Target.ALL_SERVERS),
    EMPTY(Action.WIPE, Target.ALL_SERVERS),
    /** The same, for sessions with {@code rejoinAfterDataLoss}. */
    EMPTY_REJOIN(Action.WIPE, Target.ALL_SERVERS),
    /** An operator deletes one znode below the recipe's path, with its descendants. */
    DELETE_ZNODE(Action.DELETE, Target.ZNODES),
    /** An operator deletes the recipe's whole path. */
    DELETE_PATH(Action.DELETE, Target.ZNODES),
    KILL_FOLLOWER(Action.KILL, Target.FOLLOWERS),
    FREEZE_FOLLOWER(Action.FREEZE, Target.FOLLOWERS),
    ISOLATE_FOLLOWER(Action.ISOLATE, Target.FOLLOWERS),
    PARTITION_FOLLOWER(Action.PARTITION, Target.FOLLOWERS),
    KILL_LEADER(Action.KILL, Target.LEADER),
    FREEZE_LEADER(Action.FREEZE, Target.LEADER),
    ISOLATE_LEADER(Action.ISOLATE, Target.LEADER),
    PARTITION_LEADER(Action.PARTITION, Target.LEADER),
    FREEZE_ALL(Action.FREEZE, Target.ALL_SERVERS),
    KILL_CLIENT(Action.KILL, Target.CLIENT),
    FREEZE_CLIENT(Action.FREEZE, Target.CLIENT),
    ISOLATE_CLIENT(Action.ISOLATE, Target.CLIENT),
    DISCONNECT_CLIENT(Action.DISCONNECT, Target.CLIENT),
    RESIGN(Action.RESIGN, Target.CLIENT),
    KILL_SIDECAR(Action.KILL, Target.SIDECAR),
    STOP_SIDECAR(Action.STOP, Target.SIDECAR),
    FREEZE_SIDECAR(Action.FREEZE, Target.SIDECAR);

    /** The effect of a fault on its victims. */
    public enum Action {
        /** SIGKILL, and later a start. */
        KILL,
        /** SIGTERM and a start. Servers take turns. */
        STOP,
        /** SIGSTOP, and later SIGCONT. */
        FREEZE,
        /** All traffic is dropped, and no connection is closed. */
        ISOLATE,
        /** The traffic between the victims and the other servers is dropped. Clients still reach the victims. */
        PARTITION,
        /** All connections are closed. The client can reconnect at once. */
        DISCONNECT,
        /** The candidate that leads resigns. */
        RESIGN,
        /** {@code matriarch restore} replaces the database of the running servers with an earlier state. */
        RESTORE,
        /** The servers are killed, and one serves alone after {@code matriarch recover}. */
        RECOVER,
        /** The servers are killed, and started without their data. */
        WIPE,
        DELETE
    }

    /** The victims of a fault. */
    public enum Target {
        /** A minority of followers. */
        FOLLOWERS,
        /** A minority that includes the leader. */
        LEADER,
        MAJORITY,
        ALL_SERVERS,
        ZNODES,
        /** A process with candidates. */
        CLIENT,
        /** The sidecar of such a process. */
        SIDECAR
    }

    private final Action action;
    private final Target target;

    Fault(Action action, Target target) {
        this.action = action;
        this.target = target;
    }

    public Action action() {
        return action;
    }

    public Target target() {
        return target;
    }

    /** Whether a quorum remains, so that no lease may end. */
    public boolean strikesMinority() {
        return target == Target.FOLLOWERS || target == Target.LEADER;
    }

    /** Whether the servers can lose acknowledged writes. */
    public boolean losesData() {
        return action == Action.RESTORE || action == Action.RECOVER || action == Action.WIPE;
    }

    /** Returns the time without a quorum that is part of this fault's definition, or zero. */
    public Duration outage(Duration sessionTimeout) {
        return switch (this) {
            case OUTAGE_HALF -> sessionTimeout.dividedBy(2);
            case OUTAGE_1 -> sessionTimeout;
            case OUTAGE_2, LOST_QUORUM -> sessionTimeout.multipliedBy(2);
            case OUTAGE_4 -> sessionTimeout.multipliedBy(4);
            default -> Duration.ZERO;
        };
    }

    /** Returns the name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
