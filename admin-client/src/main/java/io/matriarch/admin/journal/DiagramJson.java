package io.matriarch.admin.journal;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Adds the data for the console's election diagram to a JSON object: each server's states over time, and the votes exchanged. */
final class DiagramJson {
    /** More arrows would make the diagram unreadable. */
    private static final int MAX_ARROWS = 600;

    private final Election election;
    private final ObjectNode root;

    private DiagramJson(Election election, ObjectNode root) {
        this.election = election;
        this.root = root;
    }

    static void into(ObjectNode root, Election election) {
        DiagramJson drawing = new DiagramJson(election, root);
        drawing.lanes();
        drawing.ballots();
        drawing.received();
        drawing.compared();
    }

    private void lanes() {
        List<Phase> phases = Timeline.shown(election);
        long zero = phases.get(0).fromMicros();
        long end = phases.get(phases.size() - 1).toMicros();
        // An election in progress has no final phase yet.
        long shown = election.establishedMicros() == null ? Math.max(end, election.endMicros()) : end;
        long span = Math.max(1000, shown - zero);
        root.put("zeroMicros", zero);
        root.put("shownMicros", zero + span);
        ArrayNode lanes = root.putArray("lanes");
        for (long sid : election.servers()) {
            ObjectNode lane = lanes.addObject().put("server", sid).put("voter", election.isVoter(sid));
            ArrayNode states = lane.putArray("states");
            for (Lane.Interval interval : Lane.of(election, sid, zero - span / 12, zero + span + span / 5)) {
                states.addObject()
                        .put("fromMicros", interval.fromMicros())
                        .put("toMicros", interval.toMicros())
                        .put("doing", interval.state().name().toLowerCase(Locale.ROOT));
            }
        }
    }

    private void ballots() {
        ArrayNode ballots = root.putArray("ballots");
        for (TimedEvent moment : election.moments()) {
            TraceEvent.Vote vote = cast(moment.event());
            if (vote != null && vote.leader().value() >= 0) {
                ballots.addObject()
                        .put("atMicros", moment.micros())
                        .put("server", moment.sid())
                        .put("choice", vote.leader().value());
            }
        }
    }

    private static TraceEvent.@Nullable Vote cast(Record event) {
        if (event instanceof TraceEvent.ElectionStarted started) {
            return started.ownVote();
        }
        return event instanceof TraceEvent.VoteChanged changed ? changed.to() : null;
    }

    private void received() {
        ArrayNode received = root.putArray("heard");
        for (ServerEpisode term : election.participants()) {
            List<TimedEvent> moments = term.search();
            for (int i = 0; i < moments.size() && received.size() < MAX_ARROWS; i++) {
                TimedEvent moment = moments.get(i);
                if (moment.event() instanceof TraceEvent.VoteReceived word && word.state() == PeerState.LOOKING) {
                    TimedEvent sent = Timeline.sendOf(election, moment, word);
                    received.addObject()
                            .put("castMicros", sent == null ? null : Math.min(sent.micros(), moment.micros()))
                            .put("from", word.from().value())
                            .put("atMicros", moment.micros())
                            .put("server", moment.sid())
                            .put("choice", word.vote().leader().value())
                            .put("changed", Timeline.changesVote(moments, i, word));
                }
            }
        }
    }

    /** Adds the table that compares the servers' votes, winner first. */
    private void compared() {
        ArrayNode compared = root.putArray("compared");
        TraceEvent.Vote winner = election.winner();
        Long leader = election.leader();
        if (leader != null) {
            row(compared, leader, winner, winner == null ? "chosen by the previous leader" : "won");
        }
        for (Reasons.Other other : new Reasons(election).others()) {
            String reason = other.reason().replaceFirst("^its vote \\([^)]*\\) ", "");
            row(compared, other.sid(), WhyLeads.voteForItself(election, other.sid()), reason);
        }
    }

    private static void row(ArrayNode rows, long sid, TraceEvent.@Nullable Vote vote, String outcome) {
        rows.addObject()
                .put("server", sid)
                .put("epoch", vote == null ? null : vote.peerEpoch())
                .put("zxid", vote == null ? null : JournalEventText.zxid(vote.zxid()))
                .put("outcome", outcome);
    }
}
