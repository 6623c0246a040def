package io.matriarch.candidate.internal.election;

/** The goal of a campaign. */
public enum CampaignGoal {
    /** Lead whenever this candidate is first in the queue. */
    LEAD,
    /** Lead once. The campaign ends with that leadership. */
    LEAD_ONCE,
    /** Keep a znode, but never lead. */
    MEMBERSHIP
}
