package io.matriarch.server.journal;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import java.util.List;

/** The journal entries that come from the host. All other entries are trace events of the core. */
public sealed interface JournalEntry {

    /**
     * The journal's owner and the membership from this point on. Written at the top of each file and after each membership change.
     *
     * @param version the server's software version
     */
    record Roster(ServerId sid, String version, List<ServerId> voters, List<ServerId> observers)
            implements JournalEntry {
        /** Copies the lists, which must not contain null. */
        public Roster {
            voters = List.copyOf(voters);
            observers = List.copyOf(observers);
        }
    }

    /** The process started with this state on disk. */
    record Started(ServerId sid, Zxid lastLogged, long currentEpoch, long acceptedEpoch) implements JournalEntry {}

    /** The process is stopping. A crash leaves no such entry. */
    record Stopped(String reason) implements JournalEntry {}

    /** This server sent its vote to {@code to}. The vote may not have arrived. */
    record Told(ServerId to, PeerState state, TraceEvent.Vote vote) implements JournalEntry {}

    /** The wall clock was set. Later entries use the new time. */
    record ClockSet(long byMillis) implements JournalEntry {}

    /** This many entries were dropped here, because the disk was too slow. */
    record LeftOut(long count) implements JournalEntry {}
}
