package io.matriarch.core.election;

import io.matriarch.wire.ServerId;

/** The part of an input that the vote tables do not show, such as which server awaits a reply. It is valid for one settling pass. */
sealed interface RecordedInput {
    /** An input that only changed the tables or the time. */
    RecordedInput FACTS = new Facts();

    /** See {@link #FACTS}. */
    record Facts() implements RecordedInput {}

    /** The vote of a looking voter, from any round. {@code isFirst} is true if the current round had no vote of that voter. */
    record LookingVote(ServerId from, ReceivedVote received, boolean isFirst) implements RecordedInput {}

    /** The vote of a following or leading voter, which names its leader. */
    record SettledVote(ServerId from, ReceivedVote received) implements RecordedInput {}

    /** A voter's vote for nobody. The voter cannot lead and knows no other candidate. */
    record Abstention(ServerId from, long round) implements RecordedInput {}

    /** A notification from a looking server that is not a voter. */
    record NonVoterQuery(ServerId from) implements RecordedInput {}

    /** A change in the quorum rule or in the set of candidates, after which any reported leader may have a quorum. */
    record RulesChanged() implements RecordedInput {}

    /** The current round cannot elect a leader. {@code isCandidateLost} is true if the reason is that the candidate cannot lead. */
    record RoundOver(String reason, boolean isCandidateLost) implements RecordedInput {}
}
