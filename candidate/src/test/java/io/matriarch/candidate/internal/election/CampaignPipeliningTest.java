package io.matriarch.candidate.internal.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.internal.concurrent.Deadline;
import io.matriarch.candidate.internal.znode.ZnodeNaming;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException.Code;
import org.junit.jupiter.api.Test;

/** A lock that sends its create, its confirmation and its list together, one step at a time. */
class CampaignPipeliningTest extends CampaignSteps {
    private static final String PREFIX = "_c_00000000-0000-0000-0000-000000000002-write-lock-";
    private static final String NAME = PREFIX + "0000000007";
    private static final String HOLDER = "_c_x-write-lock-0000000006";
    private static final String PATH = "/race/" + NAME;
    private static final long BRIEF_WAIT_MILLIS = 100;

    private final Campaign lock = campaign(new CampaignSettings(
            "/race", ZnodeNaming.MUTEX, 0, false, CampaignGoal.LEAD_ONCE, false, CampaignSettings.ALL, "", null, true));

    private List<CampaignEffect> connect() {
        return step(lock, new CampaignEvent.Connected(SESSION, TIMEOUT));
    }

    private List<CampaignEffect> create() {
        connect();
        return step(lock, new CampaignEvent.NodeCreated(generation, Code.OK, PATH, SESSION, TOKEN));
    }

    /** The list that was sent with the create, after a confirmation that has committed. */
    private List<CampaignEffect> confirmedList(String... names) {
        return step(lock, new CampaignEvent.Listed(generation, Code.OK, List.of(names), true));
    }

    private List<CampaignEffect> list(String... names) {
        return step(lock, new CampaignEvent.Listed(generation, Code.OK, List.of(names)));
    }

    @Test
    void freeLock_isGrantedWithoutAnotherRequest_andItsLeaseCountsFromTheCreate() {
        long sentNanos = nowNanos;
        assertThat(connect()).last().isEqualTo(new CampaignEffect.CreateAndList(generation, "/race/" + PREFIX));
        pass(100);
        assertThat(step(lock, new CampaignEvent.NodeCreated(generation, Code.OK, PATH, SESSION, TOKEN)))
                .hasOnlyElementsOfType(CampaignEffect.Notify.class);
        assertThat(confirmedList(NAME)).hasOnlyElementsOfType(CampaignEffect.Notify.class);

        Lease lease = Objects.requireNonNull(lock.lease());
        assertThat(lease.fencingToken()).isEqualTo(TOKEN);
        assertThat(lease.untilNanos()).isEqualTo(Lease.endNanos(sentNanos, TIMEOUT));
    }

    @Test
    void holder_watchesItsZnodeAfterAPause_andRenewsItsLease() {
        create();
        confirmedList(NAME);
        assertThat(step(lock, new CampaignEvent.WatchRequested()))
                .containsExactly(new CampaignEffect.ReadOwnNode(generation, PATH));
        assertThat(lock.deadlineNanos()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(TIMEOUT / 8));
        nowNanos = lock.deadlineNanos();
        assertThat(step(lock, new CampaignEvent.TimePassed()))
                .containsExactly(new CampaignEffect.Confirm(confirmation, PATH));

        step(lock, new CampaignEvent.OwnNodeRead(generation, Code.NONODE, 0, 0));
        assertThat(reason(list())).isEqualTo("its znode was deleted");
    }

    @Test
    void withoutACommittedConfirmation_theLockConfirmsItsZnode() {
        create();
        assertConfirmsFirst(list(NAME));
    }

    @Test
    void withoutACommittedConfirmation_aShortWaitEndsWithOne() {
        create();
        list(HOLDER, NAME);
        assertThat(step(lock, new CampaignEvent.NodeChanged("/race/" + HOLDER)))
                .containsExactly(
                        new CampaignEffect.ListCandidates(generation, false),
                        new CampaignEffect.Confirm(confirmation, PATH));
        assertThat(list(NAME)).noneMatch(CampaignEffect.Notify.class::isInstance);
        assertThat(lock.lease()).isNull();
    }

    @Test
    void afterASlowReply_theLockConfirmsItsZnode() {
        create();
        pass(TIMEOUT / 8);
        assertConfirmsFirst(confirmedList(NAME));
    }

    @Test
    void afterAReconnect_theLockConfirmsItsZnode() {
        create();
        step(lock, new CampaignEvent.Disconnected());
        assertThat(confirmedList(NAME)).isEmpty();
        connect();
        assertConfirmsFirst(list(NAME));
    }

    private void assertConfirmsFirst(List<CampaignEffect> effects) {
        assertThat(effects)
                .containsExactly(
                        new CampaignEffect.ReadOwnNode(generation, PATH),
                        new CampaignEffect.Confirm(confirmation, PATH));
    }

    @Test
    void heldLock_isNotGranted() {
        create();
        assertThat(confirmedList(HOLDER, NAME)).hasOnlyElementsOfType(CampaignEffect.ReadPredecessor.class);
        assertThat(lock.lease()).isNull();
    }

    private List<CampaignEffect> queue() {
        create();
        confirmedList(HOLDER, NAME);
        return step(lock, new CampaignEvent.PredecessorRead(generation, Code.OK));
    }

    @Test
    void briefWaiter_neverReadsItsZnode_andWatchesItAsAHolder() {
        assertThat(queue()).hasOnlyElementsOfType(CampaignEffect.Notify.class);
        pass(BRIEF_WAIT_MILLIS - 1);
        assertThat(step(lock, new CampaignEvent.NodeChanged("/race/" + HOLDER)))
                .containsExactly(new CampaignEffect.ListCandidates(generation, false));
        pass(1);
        assertThat(step(lock, new CampaignEvent.TimePassed()))
                .as("a read would supersede the list")
                .isEmpty();
        assertThat(list(NAME)).hasOnlyElementsOfType(CampaignEffect.Notify.class);
        assertThat(Objects.requireNonNull(lock.lease()).fencingToken()).isEqualTo(TOKEN);
        assertThat(step(lock, new CampaignEvent.WatchRequested()))
                .containsExactly(new CampaignEffect.ReadOwnNode(generation, PATH));
    }

    @Test
    void waiterWhoseZnodeIsDeletedBeforeItsWatch_rejoins() {
        long dueNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(BRIEF_WAIT_MILLIS);
        queue();
        assertThat(lock.deadlineNanos()).isEqualTo(dueNanos);
        nowNanos = dueNanos;
        assertThat(step(lock, new CampaignEvent.TimePassed()))
                .containsExactly(new CampaignEffect.ReadOwnNode(generation, PATH));
        assertThat(lock.deadlineNanos()).isEqualTo(Deadline.NEVER);
        step(lock, new CampaignEvent.OwnNodeRead(generation, Code.NONODE, 0, 0));
        assertThat(list(HOLDER)).containsExactly(new CampaignEffect.CreateAndList(generation, "/race/" + PREFIX));
    }

    @Test
    void briefWaiterThatReconnects_readsAndConfirmsItsZnode() {
        queue();
        step(lock, new CampaignEvent.Disconnected());
        assertThat(lock.deadlineNanos()).isEqualTo(Deadline.NEVER);
        connect();
        assertConfirmsFirst(list(NAME));
    }

    /** Waits behind another znode, and returns the effects of its deletion after {@code millis}. */
    private List<CampaignEffect> waitFor(long millis) {
        queue();
        pass(BRIEF_WAIT_MILLIS);
        step(lock, new CampaignEvent.TimePassed());
        step(lock, new CampaignEvent.OwnNodeRead(generation, Code.OK, SESSION, TOKEN));
        pass(millis - BRIEF_WAIT_MILLIS);
        return step(lock, new CampaignEvent.NodeChanged("/race/" + HOLDER));
    }

    @Test
    void afterAShortWait_theLockOnlyLists_andItsLeaseCountsFromTheCreate() {
        long sentNanos = nowNanos;
        assertThat(waitFor(TIMEOUT / 8 - 1)).containsExactly(new CampaignEffect.ListCandidates(generation, false));
        assertThat(list(NAME)).hasOnlyElementsOfType(CampaignEffect.Notify.class);
        assertThat(Objects.requireNonNull(lock.lease()).untilNanos()).isEqualTo(Lease.endNanos(sentNanos, TIMEOUT));
    }

    @Test
    void afterALongWait_theLockListsAndConfirms_andPutsOffItsWatch() {
        assertThat(waitFor(TIMEOUT / 8))
                .containsExactly(
                        new CampaignEffect.ListCandidates(generation, false),
                        new CampaignEffect.Confirm(confirmation, PATH));
        assertThat(list(NAME)).isEmpty();
        assertThat(isLeading(step(lock, new CampaignEvent.Confirmed(confirmation, Code.OK))))
                .isTrue();
        assertThat(step(lock, new CampaignEvent.WatchRequested()))
                .containsExactly(new CampaignEffect.ReadOwnNode(generation, PATH));
    }

    @Test
    void createThatBecomesTooOldDuringTheList_grantsNothing() {
        waitFor(TIMEOUT / 8 - 1);
        pass(1);
        assertThat(list(NAME)).containsExactly(new CampaignEffect.Confirm(confirmation, PATH));
    }

    @Test
    void createBeforeAReconnect_grantsNothingAfterAWait() {
        waitFor(BRIEF_WAIT_MILLIS);
        step(lock, new CampaignEvent.Disconnected());
        connect();
        assertThat(list(NAME)).containsExactly(new CampaignEffect.Confirm(confirmation, PATH));
    }

    @Test
    void listBehindACreateWithoutAReply_isIgnored_andRepeatedAfterASync() {
        connect();
        step(lock, new CampaignEvent.NodeCreated(generation, Code.OPERATIONTIMEOUT, null));
        assertThat(list()).isEmpty();
        step(lock, new CampaignEvent.Disconnected());
        assertThat(connect()).last().isEqualTo(new CampaignEffect.ListCandidates(generation, true));
    }

    @Test
    void serverWithoutCreate2_getsAPlainCreate() {
        connect();
        step(lock, new CampaignEvent.NodeCreated(generation, Code.UNIMPLEMENTED, null));
        assertThat(list()).containsExactly(new CampaignEffect.CreateNode(generation, "/race/" + PREFIX));
    }
}
