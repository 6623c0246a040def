package io.matriarch.candidate.internal.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.candidate.internal.znode.ZnodeNaming;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException.Code;
import org.junit.jupiter.api.Test;

/** Clauses of CLIENT-20, one step at a time: closing, resigning, stepping aside, and priorities. */
class CampaignLeavingTest extends CampaignSteps {
    @Test
    void closed_stepsDownBeforeTheZnodeGoes_andNothingFollows() {
        lead();
        List<CampaignEffect> effects = step(new CampaignEvent.CloseRequested());
        assertThat(reason(effects)).isEqualTo("the candidacy was closed");
        assertThat(effects).last().isEqualTo(new CampaignEffect.Withdraw(generation, OWN_PATH, true));
        assertThat(step(new CampaignEvent.Withdrawn(generation, Code.OK)))
                .containsExactly(notified(new CandidacyEvent.Closed()), new CampaignEffect.Finish());
        assertThat(connected()).isEmpty();
    }

    @Test
    void closedJustBeforeItsPauseEnds_finishesWhenItsSessionIsClosed() {
        lead();
        step(new CampaignEvent.ResignRequested(TimeUnit.SECONDS.toNanos(1)));
        step(new CampaignEvent.Withdrawn(generation, Code.OK));
        step(new CampaignEvent.CloseRequested());
        int closing = generation;

        assertThat(timePassed(2_000)).isEmpty();
        assertThat(step(new CampaignEvent.Withdrawn(closing, Code.OK))).last().isEqualTo(new CampaignEffect.Finish());
    }

    @Test
    void closedOnASharedSessionWhileACreateIsUncertain_looksForTheZnodeFirst() {
        Campaign shared = campaign(new CampaignSettings(
                "/race", ZnodeNaming.CANDIDATE, 0, false, CampaignGoal.LEAD, false, CampaignSettings.ALL));
        step(shared, new CampaignEvent.Connected(SESSION, TIMEOUT));
        step(shared, new CampaignEvent.Listed(generation, Code.OK, List.of()));
        step(shared, new CampaignEvent.NodeCreated(generation, Code.CONNECTIONLOSS, null));
        step(shared, new CampaignEvent.Disconnected());
        assertThat(step(shared, new CampaignEvent.CloseRequested())).isEmpty();
        step(shared, new CampaignEvent.Connected(SESSION, TIMEOUT));
        String own = "_c_00000000-0000-0000-0000-000000000002-candidate-latch-0000000003";
        assertThat(step(shared, new CampaignEvent.Listed(generation, Code.OK, List.of(own))))
                .last()
                .isEqualTo(new CampaignEffect.Withdraw(generation, "/race/" + own, true));
    }

    @Test
    void closedBeforeAnythingWasCreated_endsAtOnce_alsoWhereItMayNotList() {
        Campaign shared = campaign(new CampaignSettings(
                "/race", ZnodeNaming.CANDIDATE, 0, false, CampaignGoal.LEAD, false, CampaignSettings.ALL));
        step(shared, new CampaignEvent.Connected(SESSION, TIMEOUT));
        step(shared, new CampaignEvent.Listed(generation, Code.NOAUTH, List.of()));
        assertThat(step(shared, new CampaignEvent.CloseRequested()))
                .containsExactly(notified(new CandidacyEvent.Closed()), new CampaignEffect.Finish());
    }

    @Test
    void resigned_deletesItsZnode_pausesAndRejoins() {
        lead();
        long rest = TimeUnit.SECONDS.toNanos(30);
        assertThat(step(new CampaignEvent.ResignRequested(rest)))
                .last()
                .isEqualTo(new CampaignEffect.Withdraw(generation, OWN_PATH, false));
        step(new CampaignEvent.Withdrawn(generation, Code.OK));
        assertThat(campaign.deadlineNanos()).isEqualTo(nowNanos + rest);
        step(new CampaignEvent.Disconnected());
        connected();
        assertThat(listed("z-0000000009")).as("it rests").isEmpty();
        assertThat(timePassed(30_000)).containsExactly(new CampaignEffect.ListCandidates(generation, false));
        assertThat(listed("z-0000000009")).hasOnlyElementsOfType(CampaignEffect.CreateNode.class);
    }

    @Test
    void steppingAside_deletesAllBeforeTheSuccessorInOneTransaction_afterSteppingDown() {
        lead();
        step(new CampaignEvent.StepAsideRequested("/race/x-0000000009"));
        List<CampaignEffect> effects = listed(OWN, "y-0000000008", "x-0000000009", "w-0000000010");
        assertThat(reason(effects)).isEqualTo("it stepped aside for x-0000000009");
        assertThat(effects)
                .last()
                .isEqualTo(new CampaignEffect.Yield(
                        generation, List.of(OWN_PATH, "/race/y-0000000008"), "/race/x-0000000009"));
        assertThat(step(new CampaignEvent.Yielded(generation, Code.OK)))
                .containsExactly(new CampaignEffect.ListCandidates(generation, false));
        assertThat(listed("x-0000000009", "w-0000000010")).hasOnlyElementsOfType(CampaignEffect.CreateNode.class);
    }

    @Test
    void steppingAsideForAnUnknownCandidate_keepsLeading() {
        Lease lease = lead();
        step(new CampaignEvent.StepAsideRequested("nobody"));
        List<CampaignEffect> effects = listed(OWN, "_c_y-candidate-0000000008");
        assertThat(reason(effects)).isEmpty();
        assertThat(effects.get(0))
                .isEqualTo(notified(CandidacyEvent.Warning.of(
                        "cannot step aside for nobody: no such candidate is waiting behind this one")));
        assertThat(lease.isCurrent()).isTrue();
    }

    @Test
    void firstCandidate_yieldsToAHigherPriority_unlessItLeadsAlready() {
        connected();
        assertThat(listed(OWN, "_c_y-p5-candidate-0000000009"))
                .last()
                .isEqualTo(
                        new CampaignEffect.Yield(generation, List.of(OWN_PATH), "/race/_c_y-p5-candidate-0000000009"));
    }

    @Test
    void confirmationOfAnEarlierList_grantsNothingToAYieldingCandidate() {
        connected();
        listed(OWN);
        ownRead();
        step(new CampaignEvent.NodeChanged(OWN_PATH));
        assertThat(listed(OWN, "_c_y-p5-candidate-0000000009")).hasOnlyElementsOfType(CampaignEffect.Yield.class);
        assertThat(confirmed()).isEmpty();
        assertThat(campaign.lease()).isNull();
    }

    @Test
    void leader_ignoresAHigherPriority_unlessPreemptible() {
        Lease lease = lead();
        step(new CampaignEvent.NodeChanged(OWN_PATH));
        listed(OWN, "_c_y-p5-candidate-0000000009");
        assertThat(lease.isCurrent()).isTrue();

        Campaign preemptible = campaign(new CampaignSettings(
                "/race", ZnodeNaming.CANDIDATE, 1, true, CampaignGoal.LEAD, true, CampaignSettings.ALL));
        String own = "_c_00000000-0000-0000-0000-000000000002-p1-candidate-latch-0000000003";
        step(preemptible, new CampaignEvent.Connected(SESSION, TIMEOUT));
        step(preemptible, new CampaignEvent.Listed(generation, Code.OK, List.of(own)));
        step(preemptible, new CampaignEvent.OwnNodeRead(generation, Code.OK, SESSION, TOKEN));
        step(preemptible, new CampaignEvent.Confirmed(confirmation, Code.OK));
        pass(TIMEOUT / 8);
        assertThat(step(preemptible, new CampaignEvent.TimePassed()))
                .contains(new CampaignEffect.ListCandidates(generation, false));
        assertThat(reason(step(
                        preemptible,
                        new CampaignEvent.Listed(generation, Code.OK, List.of(own, "_c_y-p5-candidate-0000000009")))))
                .contains("higher priority");
    }

    @Test
    void campaignForOneLeadership_endsWithIt() {
        Campaign once = campaign(new CampaignSettings(
                "/race", ZnodeNaming.WRITE, 0, false, CampaignGoal.LEAD_ONCE, false, CampaignSettings.ALL));
        String own = "_c_00000000-0000-0000-0000-000000000002-write-__WRIT__0000000003";
        step(once, new CampaignEvent.Connected(SESSION, TIMEOUT));
        step(once, new CampaignEvent.Listed(generation, Code.OK, List.of(own)));
        step(once, new CampaignEvent.OwnNodeRead(generation, Code.OK, SESSION, TOKEN));
        step(once, new CampaignEvent.Confirmed(confirmation, Code.OK));
        pass(TIMEOUT / 2);
        List<CampaignEffect> effects = step(once, new CampaignEvent.TimePassed());
        assertThat(effects).last().isEqualTo(new CampaignEffect.Withdraw(generation, "/race/" + own, true));
        step(once, new CampaignEvent.Withdrawn(generation, Code.OK));
        assertThat(once.isFinished()).isTrue();
    }

    @Test
    void operatorsRest_isNotShortenedByALaterResignation() {
        lead();
        long rest = TimeUnit.MINUTES.toNanos(30);
        step(new CampaignEvent.HandoverRequested(rest, null));
        step(new CampaignEvent.Withdrawn(generation, Code.OK));

        step(new CampaignEvent.ResignRequested(2 * rest));
        assertThat(campaign.deadlineNanos()).isEqualTo(nowNanos + 2 * rest);
        step(new CampaignEvent.ResignRequested(0));
        assertThat(campaign.deadlineNanos()).isEqualTo(nowNanos + rest);
    }
}
