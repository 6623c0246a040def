package io.matriarch.sim.world;

import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.tree.DataTree;
import io.matriarch.sim.net.Stream;
import io.matriarch.sim.net.StreamEnd;
import io.matriarch.wire.election.Notification;

/** One server process on a machine: either Matriarch's core with its host, or a modeled ZooKeeper server. */
interface HostedServer {
    /** Ends the process. If {@code isSilent}, the machine goes down too, and peers see no reset. */
    void end(boolean isSilent);

    /** Pauses the process for this time. */
    void pause(long nanos);

    /** Requests a graceful shutdown. */
    default void requestStop() {}

    /** Requests a leadership transfer to server {@code sid}. */
    default void requestTransfer(int sid) {}

    /** Returns whether a crash now would trigger a known bug of this ZooKeeper release. */
    boolean mayNotCrash();

    // --- state -------------------------------------------------------------------------------------------------------

    boolean isServing();

    /** Returns whether the server is a leader with synchronized followers. */
    boolean isEstablishedLeader();

    /** Returns whether the server was elected but has no quorum of followers yet. */
    boolean isNearlyLeader();

    /** Returns the configuration that the server knows. */
    Configuration configuration();

    DataTree tree();

    /** Returns a human-readable description of the server's state. */
    String describe();

    // --- ports -------------------------------------------------------------------------------------------------------

    boolean isListeningForLearners();

    StreamEnd acceptLearner(Stream stream);

    /** Returns whether the observer master port is open. */
    default boolean isListeningForObservers() {
        return false;
    }

    /** Accepts a connection on the observer master port. */
    default StreamEnd acceptObserver(Stream stream) {
        return acceptLearner(stream);
    }

    boolean isListeningForClients();

    StreamEnd acceptClient(Stream stream);

    void electionLinkUp(int peerSid);

    void electionLinkDown(int peerSid);

    void refused(int peerSid);

    void notified(int from, Notification notification);
}
