package io.matriarch.server.election;

import io.matriarch.server.link.Contacts;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.RepairMessage;
import org.jspecify.annotations.Nullable;

/** Carries votes between servers: over TCP, or over UDP if {@code electionAlg} is 0 to 2. Core thread only. */
public interface ElectionTransport {
    /** Starts listening. The port stays open in every role. */
    void open();

    /** Closes all sockets. */
    void close();

    /** Sets whether the core is looking for a leader. */
    default void looking(boolean isLooking) {}

    /** Sends {@code notification}, unless a newer one replaces it first. */
    default void send(ServerId to, Notification notification) {}

    /** Sends a repair message if there is a connection. The core repeats requests that get no response. */
    default void send(ServerId to, RepairMessage message) {}

    /** Sends a datagram to a member. */
    default void send(ServerId to, Bytes datagram) {}

    /** Converts a datagram to a notification, or returns null if it contains no vote. */
    default @Nullable Notification wordOf(Bytes datagram) {
        return null;
    }

    /** Sends a datagram to the source address of an earlier one. */
    default void answer(String address, Bytes datagram) {}

    /** Returns the results of the latest attempts to reach the other servers. */
    Contacts contacts();
}
