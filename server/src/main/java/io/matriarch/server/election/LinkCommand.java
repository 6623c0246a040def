package io.matriarch.server.election;

import io.matriarch.core.port.Event;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import io.matriarch.wire.election.Notification;
import java.util.List;

/** An action that {@link ElectionLinks} requests. Execute commands in order. Connection ids start at 1 and are never reused. */
sealed interface LinkCommand {

    /** Connect to one of {@code addresses} and send the handshake. Report the result with connected or dialFailed. */
    record Dial(long connection, ServerId peer, List<HostPort> addresses) implements LinkCommand {}

    /** Send one frame. Report with flushed when the socket has accepted it. */
    record Send(long connection, Notification notification) implements LinkCommand {}

    /** Close the connection after its queued output, or cancel the attempt. Report nothing more about it. */
    record Close(long connection, String reason) implements LinkCommand {}

    /** Pass an event to the core. */
    record Report(Event event) implements LinkCommand {}
}
