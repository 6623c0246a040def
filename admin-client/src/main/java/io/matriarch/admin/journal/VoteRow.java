package io.matriarch.admin.journal;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.election.PeerState;
import java.util.ArrayList;
import java.util.List;

/**
 * A row of the vote table.
 *
 * @param micros the time of the event
 * @param sid the server that recorded it
 * @param what "cast", "heard N" or "changed to"
 * @param vote the vote
 * @param why the trigger of the election, the rule that changed the vote, or the state of a sender that is not looking; otherwise ""
 */
record VoteRow(long micros, long sid, String what, TraceEvent.Vote vote, String why) {

    /** Returns every vote that was cast, received or changed in an election, in time order. */
    static List<VoteRow> of(Election election) {
        List<VoteRow> rows = new ArrayList<>();
        for (TimedEvent moment : election.moments()) {
            Record event = moment.event();
            if (event instanceof TraceEvent.ElectionStarted e) {
                rows.add(new VoteRow(moment.micros(), moment.sid(), "cast", e.ownVote(), e.trigger()));
            } else if (event instanceof TraceEvent.VoteReceived e) {
                String settled = e.state() == PeerState.LOOKING ? "" : e.state().toString();
                rows.add(new VoteRow(moment.micros(), moment.sid(), "heard " + e.from(), e.vote(), settled));
            } else if (event instanceof TraceEvent.VoteChanged e) {
                rows.add(new VoteRow(
                        moment.micros(), moment.sid(), "changed to", e.to(), JournalEventText.words(e.rule())));
            }
        }
        return rows;
    }
}
