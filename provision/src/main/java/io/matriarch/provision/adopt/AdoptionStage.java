package io.matriarch.provision.adopt;

import java.util.List;

/**
 * One of the four stages of a migration. The output and the manual call them steps 1 to 4.
 *
 * @param steps the instructions that lead to this stage; empty if this server has reached it
 * @param back the instructions that undo them
 */
public record AdoptionStage(Kind kind, List<AdoptionStep> steps, List<AdoptionStep> back) {
    public AdoptionStage {
        steps = AdoptionStep.withVariables(steps);
        back = AdoptionStep.withVariables(back);
    }

    /** The stages, in their order. */
    public enum Kind {
        FOLLOW("follow", "Follow"),
        SERVE_READS("serve-reads", "Serve reads"),
        VOTE("vote", "Vote"),
        ALL_SERVERS("all-servers", "All servers");

        public final String id;
        public final String title;

        Kind(String id, String title) {
            this.id = id;
            this.title = title;
        }

        public int number() {
            return ordinal() + 1;
        }
    }
}
