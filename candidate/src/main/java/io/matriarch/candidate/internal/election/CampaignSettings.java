package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.internal.znode.ProcessIdentity;
import io.matriarch.candidate.internal.znode.ZnodeNaming;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The immutable settings of a campaign.
 *
 * @param parent the parent of the candidates' znodes, for example {@code /candidates}
 * @param naming the naming scheme of the znodes
 * @param priority 0 to {@link ZnodeNaming#MAX_PRIORITY}; a candidate that is about to lead yields to a higher priority
 * @param isPreemptible whether a leader also yields to a higher priority
 * @param goal the goal of the campaign
 * @param isSessionOwn whether the session serves only this campaign
 * @param blocks matches the earlier candidates that keep this one from leading; in an election, all
 * @param chroot the chroot of the session, or an empty string
 * @param process appears in the name of the znode, unless it is null
 * @param isPipelined whether the candidate joins in one round trip; see {@link Pipelining}
 */
public record CampaignSettings(
        String parent,
        ZnodeNaming naming,
        int priority,
        boolean isPreemptible,
        CampaignGoal goal,
        boolean isSessionOwn,
        Predicate<String> blocks,
        String chroot,
        @Nullable ProcessIdentity process,
        boolean isPipelined) {
    /** Makes every earlier candidate block this one. */
    public static final Predicate<String> ALL = name -> true;

    CampaignSettings(
            String parent,
            ZnodeNaming naming,
            int priority,
            boolean isPreemptible,
            CampaignGoal goal,
            boolean isSessionOwn,
            Predicate<String> blocks) {
        this(parent, naming, priority, isPreemptible, goal, isSessionOwn, blocks, "", null, false);
    }

    /** Whether the owner of the contender {@code name} would lead at the same time as this candidate. */
    boolean isIgnoredBy(String name) {
        return goal != CampaignGoal.MEMBERSHIP && naming.isIgnoredBy(name);
    }

    static CampaignSettings election(String parent) {
        return new CampaignSettings(parent, ZnodeNaming.CANDIDATE, 0, false, CampaignGoal.LEAD, true, ALL);
    }
}
