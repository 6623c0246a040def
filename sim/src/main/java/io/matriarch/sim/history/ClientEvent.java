package io.matriarch.sim.history;

import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.WatchEvent;

/** An event that one client observed. Events are recorded in order. */
sealed interface ClientEvent {
    /** The client established a new connection, which has no watches yet. */
    record Connected() implements ClientEvent {}

    /** The client sent setWatches to restore its watches. Missed events can arrive from now on. */
    record Claimed(Request.SetWatches watches) implements ClientEvent {}

    /** A reply. */
    record Answered(Call call) implements ClientEvent {}

    /** A watch event. {@code zxid} is -1 if the server did not provide it (CLIENT-13.5). */
    record Told(long zxid, WatchEvent event) implements ClientEvent {}
}
