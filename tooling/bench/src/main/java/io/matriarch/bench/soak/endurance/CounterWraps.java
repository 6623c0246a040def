package io.matriarch.bench.soak.endurance;

import io.matriarch.bench.soak.framework.Checks;
import io.matriarch.harness.client.RawSession;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Stat;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import java.io.IOException;
import java.util.Collections;
import java.util.List;

/** Takes each counter of the protocol across its wrap, and verifies the values on both sides. */
final class CounterWraps {
    /** A new epoch starts at counter 0, so no seeded data brings the end of an epoch closer. With this, it ends at counter 2,000. */
    static final String SHORT_EPOCH_SETTING = "testingonly.lastCounter=4000";

    private static final int MAX_WRITES_TO_ROLLOVER = 4_000;
    private static final int BATCH = 100;
    private static final int STEPS = SeedData.HEADROOM + 2;

    private final Administrator administrator;
    private final Events events;

    CounterWraps(Administrator administrator, Events events) {
        this.administrator = administrator;
        this.events = events;
    }

    /** Wraps the xid, and the counters of the cycle's {@link SeedData}. The fleet must have used its znodes. */
    void wrapSeeded(int cycle) throws IOException {
        try (RawSession session = administrator.openSession(1 + cycle % DeployedEnsemble.SERVERS.size())) {
            wrapXid(session);
            wrapVersions(session, SeedData.Znode.OVERFLOW, cycle);
            wrapVersions(session, SeedData.Znode.ZERO, cycle);
            wrapChildVersion(session, SeedData.Znode.CHILDREN.path(cycle));
            exhaustSequence(session, SeedData.Znode.SEQUENCE.path(cycle));
            Stat counter = stat(session, SeedData.Znode.FLEET_COUNTER.path(cycle));
            Stat lock = stat(session, SeedData.Znode.FLEET_LOCK.path(cycle));
            Checks.require(
                    counter.version() < 0 && lock.cversion() < 0,
                    "the fleet's versions did not wrap: %s, %s",
                    counter,
                    lock);
            events.count(Events.Kind.DATA_VERSION_WRAPS);
            events.count(Events.Kind.CHILD_VERSION_WRAPS);
            session.call(new Request.CloseSession());
        }
    }

    /** Writes until the epoch ends. Requires {@link #SHORT_EPOCH_SETTING}. The connection must survive, and there must be no election. */
    void wrapZxid() throws IOException {
        Administrator.Status before = administrator.awaitLeader();
        try (RawSession session = administrator.openSession(1 + before.leader() % DeployedEnsemble.SERVERS.size())) {
            List<Request> writes =
                    Collections.nCopies(BATCH, new Request.SetData(ChurnSession.PARENT, Bytes.utf8(""), -1));
            for (int count = 0; session.lastZxid() >> Integer.SIZE <= before.epoch(); count += BATCH) {
                Checks.require(
                        count <= MAX_WRITES_TO_ROLLOVER,
                        "epoch %d did not end within %d writes",
                        before.epoch(),
                        count);
                SessionRequests.callAll(session, writes);
            }
            session.call(new Request.CloseSession());
        }
        Administrator.Status after = administrator.awaitLeader();
        Checks.require(
                after.leader() == before.leader() && after.round() == before.round(),
                "an election from %s to %s",
                before,
                after);
        events.count(Events.Kind.ZXID_WRAPS);
    }

    private void wrapXid(RawSession session) throws IOException {
        session.setNextXid(Integer.MAX_VALUE - 1);
        Request write = new Request.SetData(ChurnSession.PARENT, Bytes.utf8(""), -1);
        List<Integer> xids = SessionRequests.callAll(session, Collections.nCopies(4, write)).stream()
                .map(Reply::xid)
                .toList();
        Checks.require(xids.equals(List.of(Integer.MAX_VALUE - 1, Integer.MAX_VALUE, 1, 2)), "the xids were %s", xids);
        events.count(Events.Kind.XID_WRAPS);
    }

    private void wrapVersions(RawSession session, SeedData.Znode znode, int cycle) throws IOException {
        String path = znode.path(cycle);
        for (int step = 0; step < STEPS; step++) {
            int version = znode.version + step;
            SessionRequests.callAll(
                    session,
                    List.of(
                            new Request.SetData(path, Bytes.utf8(""), version),
                            new Request.SetAcl(path, Acl.OPEN, version)));
            Stat stat = stat(session, path);
            Checks.require(
                    stat.version() == version + 1 && stat.aversion() == version + 1,
                    "%s after version %d: %s",
                    path,
                    version,
                    stat);
        }
        events.count(Events.Kind.DATA_VERSION_WRAPS);
        events.count(Events.Kind.ACL_VERSION_WRAPS);
    }

    private void wrapChildVersion(RawSession session, String parent) throws IOException {
        int before = stat(session, parent).cversion();
        for (int step = 0; step < STEPS; step++) {
            session.call(new Request.Delete(createSequential(session, parent), 0));
        }
        int after = stat(session, parent).cversion();
        Checks.require(
                before > 0 && after < 0 && after - before == 2 * STEPS,
                "the child version went from %d to %d",
                before,
                after);
        events.count(Events.Kind.CHILD_VERSION_WRAPS);
    }

    /** A sequence number never wraps (CLIENT-9.3). The operator recreates the parent, and the numbers start again. */
    private void exhaustSequence(RawSession session, String parent) throws IOException {
        for (int number = Integer.MAX_VALUE - SeedData.HEADROOM; number < Integer.MAX_VALUE; number++) {
            String child = createSequential(session, parent);
            Checks.require(child.endsWith("-" + number), "expected the number %d in %s", number, child);
            session.call(new Request.Delete(child, 0));
        }
        int error = session.attempt(sequential(parent)).err();
        Checks.require(error == ErrorCode.NODE_EXISTS, "a create under the exhausted %s returned %d", parent, error);
        SessionRequests.callAll(
                session,
                List.of(
                        new Request.Delete(parent, -1),
                        SessionRequests.create(parent, SessionRequests.PERSISTENT, Acl.OPEN)));
        String first = createSequential(session, parent);
        Checks.require(first.endsWith("-0000000000"), "expected the number 0 in %s", first);
        events.count(Events.Kind.SEQUENCE_EXHAUSTIONS);
    }

    private static String createSequential(RawSession session, String parent) throws IOException {
        return session.call(sequential(parent), Response.Created.class).path();
    }

    private static Request sequential(String parent) {
        return SessionRequests.create(parent + "/child-", SessionRequests.EPHEMERAL_SEQUENTIAL, Acl.OPEN);
    }

    private static Stat stat(RawSession session, String path) throws IOException {
        return session.call(new Request.Exists(path, false), Response.StatOnly.class)
                .stat();
    }
}
