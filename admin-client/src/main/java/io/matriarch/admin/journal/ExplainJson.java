package io.matriarch.admin.journal;

import io.matriarch.admin.report.Outcome;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.json.Json;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Formats an election as one JSON object. Times are Unix time in microseconds, on the aligned clock. Zxids are hexadecimal strings, because
 * many JSON parsers do not support 64-bit integers.
 */
public final class ExplainJson {

    public String of(Election election) {
        return text(node(election));
    }

    /** Formats an election together with the outcome of the command that prints it. */
    public String of(Election election, Outcome outcome) {
        return text(node(election).put(Outcome.FIELD, outcome.id()));
    }

    ObjectNode node(Election election) {
        ObjectNode root = Json.MAPPER.createObjectNode();
        root.put("kind", "election");
        root.put("epoch", election.epoch());
        root.put("leader", election.leader());
        root.put("joinedOnly", election.isJoinOnly());
        root.put("firstLookMicros", election.firstLookMicros());
        root.put("establishedMicros", election.establishedMicros());
        root.put("title", ElectionText.title(election));
        why(root, election);
        ArrayNode phases = root.putArray("phases");
        for (Phase phase : Phase.of(election)) {
            phases.addObject()
                    .put("name", phase.name())
                    .put("fromMicros", phase.fromMicros())
                    .put("toMicros", phase.toMicros());
        }
        ArrayNode events = root.putArray("story");
        for (TimedEvent moment : ElectionText.shownEvents(election)) {
            events.addObject()
                    .put("atMicros", moment.micros())
                    .put("server", moment.sid())
                    .put("text", JournalEventText.of(moment.sid(), moment.event()));
        }
        votes(root.putArray("votes"), election);
        clocks(root.putArray("clocks"), election);
        return root;
    }

    /** Formats a note about a journal, or about a server that returned none. */
    public String note(String source, String text) {
        return text(noteNode(source, text));
    }

    /** Formats the last note of a command that has nothing else to print. */
    public String note(String source, String text, Outcome outcome) {
        return text(noteNode(source, text).put(Outcome.FIELD, outcome.id()));
    }

    private static ObjectNode noteNode(String source, String text) {
        return Json.MAPPER
                .createObjectNode()
                .put("kind", "note")
                .put("source", source)
                .put("text", text);
    }

    private static void why(ObjectNode root, Election election) {
        Reasons reasons = new Reasons(election);
        ArrayNode trigger = root.putArray("trigger");
        reasons.trigger().forEach(trigger::add);
        root.put("quorum", reasons.quorumSentence());
        root.put("waited", reasons.waitSentence());
        ArrayNode others = root.putArray("others");
        for (Reasons.Other other : reasons.others()) {
            others.addObject().put("server", other.sid()).put("reason", other.reason());
        }
        ArrayNode later = root.putArray("later");
        for (ServerEpisode term : election.later()) {
            later.addObject()
                    .put("server", term.sid())
                    .put("fromMicros", term.fromMicros())
                    .put("servingMicros", term.epoch() == null ? null : term.servingMicros());
        }
    }

    private static void votes(ArrayNode votes, Election election) {
        for (VoteRow row : VoteRow.of(election)) {
            TraceEvent.Vote vote = row.vote();
            votes.addObject()
                    .put("atMicros", row.micros())
                    .put("server", row.sid())
                    .put("what", row.what())
                    .put("round", vote.round())
                    .put("epoch", vote.peerEpoch())
                    .put("zxid", vote.zxid().toString())
                    .put("sid", vote.leader().value())
                    .put("why", row.why());
        }
    }

    private static void clocks(ArrayNode clocks, Election election) {
        election.offsets()
                .forEach((sid, offset) -> clocks.addObject()
                        .put("server", sid)
                        .put("aheadMicros", offset.aheadMicros())
                        .put("errorMicros", offset.errorMicros() < 0 ? null : offset.errorMicros()));
    }

    private String text(ObjectNode node) {
        return Json.MAPPER.writeValueAsString(node);
    }
}
