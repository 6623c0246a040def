package io.matriarch.core.zab.leader;

import io.matriarch.core.zab.identity.AdmissionRules;
import io.matriarch.core.zab.identity.Applicant;
import io.matriarch.core.zab.identity.HistoryGuard;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;

/** Applies the rules for histories to the learners of a leader or an observer master (ZAB-20, ZAB-21). */
final class LearnerAdmission {
    private final ZabContext zab;
    private final HistoryGuard guard;
    private final LearnerLinks links;
    private final SecretDistribution secret;

    /** Whether this leader's history had no ID until a learner reported one. */
    private boolean hasAdoptedId;

    /** The voters that this leader has last recorded. */
    private Set<ServerId> voters = Set.of();

    /** The same, including the voters of a pending configuration. */
    private Set<ServerId> activeVoters = Set.of();

    LearnerAdmission(ZabContext zab, LearnerLinks links) {
        this.zab = zab;
        this.guard = zab.guard();
        this.links = links;
        this.secret = new SecretDistribution(zab, links);
    }

    Provenance provenance() {
        return guard.provenance();
    }

    /** Drops a learner whose history belongs to another ensemble, or predates a recovery. Returns whether it may continue. */
    boolean screen(LearnerLink link) {
        EnsembleId own = (link.isTool() ? provenance() : guard.offered()).ensemble();
        if (AdmissionRules.isOfOtherEnsemble(own, applicant(link))) {
            links.drop(link, link.who() + " belongs to another ensemble, " + link.ensemble);
        } else if (AdmissionRules.isFormerMember(own, applicant(link))) {
            links.drop(
                    link,
                    link.who() + " has data of epoch " + link.acceptedEpoch
                            + ", from before this ensemble was recovered");
        }
        return links.has(link);
    }

    /** Called on the leader before LEADERINFO. */
    void greeted(LearnerLink link) {
        if (!link.isTool() || link.directory != null) {
            guard.endAlone();
        }
        if (AdmissionRules.adoptsId(provenance().ensemble(), zab.history().isBlank(), applicant(link))) {
            guard.adoptId(link.ensemble);
            hasAdoptedId = true;
        }
        compare(link);
    }

    /** Records from which zxids the learner's history may be continued without a snapshot. A backup compares the IDs itself. */
    void compare(LearnerLink link) {
        if (link.isBackup() && link.directory == null) {
            return;
        }
        Applicant learner = applicant(link);
        link.isOfUnknownHistory = AdmissionRules.isOfUnknownHistory(provenance().ensemble(), hasAdoptedId, learner);
        link.oldestForDiff = AdmissionRules.oldestForDiff(
                provenance(), guard.isEmpty(), zab.history().lastLogged(), learner, link.isOfUnknownHistory);
    }

    /** Whether the learner's ACKEPOCH does not count until other voters have sent theirs. */
    boolean mustAwaitVoters(LearnerLink link, boolean reportsNothing, boolean awaitsAddedVoter) {
        return AdmissionRules.mustAwaitVoters(
                provenance(), guard.isEmpty(), applicant(link), reportsNothing, awaitsAddedVoter);
    }

    private Applicant applicant(LearnerLink link) {
        return new Applicant(
                link.sid,
                link.ensemble,
                link.acceptedEpoch,
                link.directory,
                link.has(Capabilities.IDENTIFIES),
                link.has(Capabilities.EMPTY),
                canVote(link));
    }

    /** A follower that is not a member yet can become a voter without synchronizing again. */
    private boolean canVote(LearnerLink link) {
        return !link.isObserver || zab.verifier().isVoter(link.sid);
    }

    /** Called when the epoch is fixed. */
    void epochChosen() {
        secret.epochChosen();
        if (AdmissionRules.foundsEnsemble(zab.epochs().current(), zab.history().isBlank())) {
            guard.createId();
        }
    }

    /** Admits the servers that have completed discovery. Called before the leader stores currentEpoch. */
    void epochBegins() {
        Map<ServerId, Long> followers = new TreeMap<>();
        for (LearnerLink link : links.all()) {
            if (link.state() instanceof LearnerState.AwaitingHistory
                    && zab.verifier().isVoter(link.sid)) {
                followers.put(link.sid, applicant(link).admittedDirectory());
            }
        }
        guard.lead(followers);
    }

    /** Admits a voter before its synchronization begins. The admission is durable before the next proposal is. */
    void admit(LearnerLink link) {
        secret.admit(link);
        admitIfVoter(link);
        link.sendChanges(provenance());
        announce();
    }

    private void admitIfVoter(LearnerLink link) {
        if (zab.verifier().isVoter(link.sid)) {
            guard.admit(link.sid, applicant(link).admittedDirectory());
        }
    }

    /** Called when a learner is up to date. It may be the last missing voter. */
    void joined(LearnerLink link) {
        if (!link.isTool()) {
            guard.shared();
        }
        established();
    }

    /** Called when the leader is established, and whenever a learner is up to date. */
    void established() {
        secret.established();
        Set<ServerId> all = zab.verifier().voters();
        if (AdmissionRules.createsId(
                provenance().ensemble(),
                all,
                all.stream().filter(this::supportsIds).toList())) {
            guard.createId();
        }
        announce();
    }

    private boolean supportsIds(ServerId voter) {
        ActiveLearner follower = links.follower(voter);
        return voter.equals(zab.self()) || (follower != null && follower.link.has(Capabilities.IDENTIFIES));
    }

    /**
     * Records the committed voters, and admits the learners that a reconfiguration adds. Called before each proposal and after each step.
     */
    void advance() {
        SortedSet<ServerId> current = zab.membership().ofCommitted().voters();
        if (!current.equals(voters) || !zab.verifier().voters().equals(activeVoters)) {
            voters = current;
            activeVoters = zab.verifier().voters();
            guard.recordVoters(current);
            for (LearnerLink link : links.all()) {
                if (!(link.state() instanceof LearnerState.Greeting)) {
                    admitIfVoter(link);
                }
            }
            announce();
        }
    }

    /** A follower stores the change before it acknowledges the next proposal, so the quorum of each write knows all earlier admissions. */
    private void announce() {
        links.active().forEach(learner -> learner.link.sendChanges(provenance()));
    }
}
