package io.matriarch.sim.apache;

import io.matriarch.core.port.Now;
import io.matriarch.sim.check.ServerChecks;
import io.matriarch.sim.net.VirtualNetwork;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.election.Notification;
import java.util.function.Supplier;

/** The environment of one process of a modeled ZooKeeper server. Calls only schedule work and never invoke callbacks directly. */
public interface ApacheEnvironment {
    /** The machine's clocks. */
    Now now();

    /** Runs {@code work} after the delay, unless the process has ended by then. */
    void after(long nanos, Runnable work);

    /** Returns the duration of the next fsync. */
    long forceNanos();

    RandomSource chance();

    /** Sends a notification to a peer, replacing any undelivered one. */
    void sendNotification(int peer, Notification notification);

    /** Closes all election connections and discards their queued notifications. */
    void restartElection();

    /** Connects to a leader's quorum port. */
    void dial(int leader, VirtualNetwork.Dialler dialler);

    /** Connects to a follower's observer master port. */
    void dialObserverMaster(int master, VirtualNetwork.Dialler dialler);

    /** Encodes and decodes the message if this run exercises the codecs. Otherwise returns it unchanged. */
    Object coded(Object message);

    /** Returns whether a peer is a Matriarch server. A packet from one that would break this ZooKeeper server is a violation. */
    boolean isMatriarch(int sid);

    /** Exits the process. The simulator restarts it later. */
    void exit(String why);

    /** Counts a read-only session. */
    void countReader();

    /** Adds a line to the trace, if tracing is enabled. */
    void trace(Supplier<String> what);

    /** Returns this server's invariant checks, which take the events and effects of Matriarch's core. */
    ServerChecks checks();
}
