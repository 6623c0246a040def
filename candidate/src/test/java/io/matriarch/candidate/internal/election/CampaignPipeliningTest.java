package io.matriarch.candidate.internal.election;

import static org.assertj.core.api.Assertions.assertThat;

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
    private static final String PATH = "/race/" + NAME;

    private final Campaign lock = campaign(new CampaignSettings(
            "/race", ZnodeNaming.MUTEX, 0, false, CampaignGoal.LEAD_ONCE, false, CampaignSettings.ALL, "", null, true));

    private List<CampaignEffect> connect() {
        return step(lock, new CampaignEvent.Connected(SESSION, TIMEOUT));
    }

    private List<CampaignEffect> create() {
        connect();
        return step(lock, new CampaignEvent.NodeCreated(generation, Code.OK, PATH, SESSION, TOKEN));
    }

    private List<CampaignEffect> list(boolean isConfirmed, String... names) {
        return step(lock, new CampaignEvent.Listed(generation, Code.OK, List.of(names), isConfirmed));
    }

    @Test
    void freeLock_isGrantedWithoutAnotherRequest_andItsLeaseCountsFromTheCreate() {
        long sentNanos = nowNanos;
        assertThat(connect()).last().isEqualTo(new CampaignEffect.CreateAndList(generation, "/race/" + PREFIX));
        pass(100);
        assertThat(step(lock, new CampaignEvent.NodeCreated(generation, Code.OK, PATH, SESSION, TOKEN)))
                .hasOnlyElementsOfType(CampaignEffect.Notify.class);
        assertThat(list(true, NAME)).hasOnlyElementsOfType(CampaignEffect.Notify.class);

        Lease lease = Objects.requireNonNull(lock.lease());
        assertThat(lease.fencingToken()).isEqualTo(TOKEN);
        assertThat(lease.untilNanos()).isEqualTo(Lease.endNanos(sentNanos, TIMEOUT));
    }

    @Test
    void holder_watchesItsZnodeAfterAPause_andRenewsItsLease() {
        create();
        list(true, NAME);
        assertThat(lock.deadlineNanos()).isEqualTo(nowNanos + LeaderWatch.PAUSE_NANOS);
        nowNanos = lock.deadlineNanos();
        assertThat(step(lock, new CampaignEvent.TimePassed()))
                .containsExactly(new CampaignEffect.ReadOwnNode(generation, PATH));
        assertThat(lock.deadlineNanos()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(TIMEOUT / 8));
        nowNanos = lock.deadlineNanos();
        assertThat(step(lock, new CampaignEvent.TimePassed()))
                .containsExactly(new CampaignEffect.Confirm(confirmation, PATH));

        step(lock, new CampaignEvent.OwnNodeRead(generation, Code.NONODE, 0, 0));
        assertThat(reason(list(false))).isEqualTo("its znode was deleted");
    }

    @Test
    void withoutACommittedConfirmation_theLockConfirmsItsZnode() {
        create();
        assertConfirmsFirst(list(false, NAME));
    }

    @Test
    void afterASlowReply_theLockConfirmsItsZnode() {
        create();
        pass(TIMEOUT / 8);
        assertConfirmsFirst(list(true, NAME));
    }

    @Test
    void afterAReconnect_theLockConfirmsItsZnode() {
        create();
        step(lock, new CampaignEvent.Disconnected());
        assertThat(list(true, NAME)).isEmpty();
        connect();
        assertConfirmsFirst(list(false, NAME));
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
        assertThat(list(true, "_c_x-write-lock-0000000006", NAME))
                .hasOnlyElementsOfType(CampaignEffect.ReadPredecessor.class);
        assertThat(lock.lease()).isNull();
    }

    @Test
    void listBehindACreateWithoutAReply_isIgnored_andRepeatedAfterASync() {
        connect();
        step(lock, new CampaignEvent.NodeCreated(generation, Code.OPERATIONTIMEOUT, null));
        assertThat(list(true)).isEmpty();
        step(lock, new CampaignEvent.Disconnected());
        assertThat(connect()).last().isEqualTo(new CampaignEffect.ListCandidates(generation, true));
    }

    @Test
    void serverWithoutCreate2_getsAPlainCreate() {
        connect();
        step(lock, new CampaignEvent.NodeCreated(generation, Code.UNIMPLEMENTED, null));
        assertThat(list(false)).containsExactly(new CampaignEffect.CreateNode(generation, "/race/" + PREFIX));
    }
}
