package io.matriarch.admin.leader;

import io.matriarch.admin.report.Outcome;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The result of an operator's request.
 *
 * @param message whole sentences, which may contain text from znodes
 * @param leader the first candidate when the election was last read
 */
public record ControlResult(
        RequestOutcome outcome,
        String message,
        List<String> warnings,
        @Nullable CandidateZnode leader) {
    /** The effect of a request, which refines the {@link Outcome} of all commands. */
    public enum RequestOutcome {
        /** The requested state was reached. */
        DONE(Outcome.DONE),
        /** Nothing happened, because the request was not stored. */
        REFUSED(Outcome.NOT_DONE),
        /** Nothing happened, because the leader did not accept the request in time. */
        WITHDRAWN(Outcome.NOT_DONE),
        /** The leader accepted the request, but its effect was not visible in time. */
        ACCEPTED(Outcome.UNKNOWN),
        /** The leader stepped down, but the intended candidate did not succeed it. */
        OTHER_LEADER(Outcome.PARTLY_DONE),
        /** The request may or may not have had an effect. */
        UNKNOWN(Outcome.UNKNOWN);

        private final Outcome general;

        RequestOutcome(Outcome general) {
            this.general = general;
        }

        public Outcome general() {
            return general;
        }
    }

    public ObjectNode toJson() {
        ObjectNode node = JsonNodeFactory.instance
                .objectNode()
                .put(Outcome.FIELD, outcome.name().toLowerCase(Locale.ROOT))
                .put("message", message);
        warnings.forEach(node.putArray("warnings")::add);
        if (leader == null) {
            node.putNull("leader");
        } else {
            leader.addIdentityTo(node.putObject("leader").put("znode", leader.path()));
        }
        return node;
    }
}
