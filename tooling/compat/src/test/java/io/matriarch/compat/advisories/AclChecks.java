package io.matriarch.compat.advisories;

import static io.matriarch.compat.advisories.Users.grant;
import static io.matriarch.harness.client.Writes.setData;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.client.RawSession;
import io.matriarch.harness.client.Writes;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Permission;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import io.matriarch.wire.client.WatchEvent;
import java.io.IOException;
import java.util.List;
import org.apache.zookeeper.CreateMode;

/** Checks that no request on the client port bypasses an ACL. */
final class AclChecks {
    private static final String OWNER = "owner";

    /** Each round is a race between the next request and the commit of the ACL, which the request nearly always wins. */
    private static final int ROUNDS = 20;

    private static final int PERSISTENT = 0;
    private static final int PERSISTENT_RECURSIVE = 1;

    private AclChecks() {}

    static void pendingAclAppliesToLaterWrites(TestedProduct product) throws IOException {
        try (RawSession client = Users.anonymous(product.shared())) {
            for (int round = 0; round < ROUNDS; round++) {
                String path = "/pending" + round;
                client.call(Writes.create(path, Acl.OPEN));
                client.call(Writes.create(path + "/old", Acl.OPEN));
                List<Reply> replies = client.attemptAll(List.of(
                        new Request.SetAcl(path, Acl.READ, -1),
                        setData(path, "late"),
                        Writes.create(path + "/new", Acl.OPEN),
                        new Request.Delete(path + "/old", -1),
                        new Request.Multi(List.of(setData(path, "late"))),
                        new Request.SetAcl(path, Acl.OPEN, -1)));
                assertThat(replies.get(0).err()).isZero();
                assertThat(client.call(new Request.Exists(path, false)).body())
                        .isInstanceOfSatisfying(
                                Response.StatOnly.class,
                                found -> assertThat(List.of(
                                                found.stat().version(),
                                                found.stat().cversion(),
                                                found.stat().aversion()))
                                        .as("the versions of data, children and ACL after writes that follow a setACL")
                                        .containsExactly(0, 1, 1));
            }
        }
    }

    static void clientCannotDeleteContainer(TestedProduct product) throws Exception {
        ServerProcess server = product.shared();
        List<Acl> acl = List.of(grant(Permission.ALL, OWNER));
        try (RawSession owner = Users.session(server, OWNER)) {
            owner.call(Writes.create("/kept", acl));
            owner.call(Writes.create("/kept/znode", acl));
            owner.call(new Request.Create(
                    OpCode.CREATE_CONTAINER,
                    "/kept/container",
                    null,
                    acl,
                    CreateMode.CONTAINER.toFlag(),
                    Request.Create.NO_TTL));
            for (String path : List.of("/kept/znode", "/kept/container")) {
                Request delete = new Request.DeleteContainer(path);
                for (Request request : List.of(delete, new Request.Multi(List.of(delete)))) {
                    try (RawSession stranger = Users.anonymous(server)) {
                        stranger.attempt(request);
                    }
                }
                owner.call(new Request.Sync("/"));
                assertThat(owner.attempt(new Request.Exists(path, false)).err())
                        .as("%s after a client's deleteContainer", path)
                        .isZero();
            }
        }
    }

    static void restoredWatchesRespectAcls(TestedProduct product) throws Exception {
        ServerProcess server = product.shared();
        try (RawSession owner = Users.session(server, OWNER);
                RawSession stranger = Users.anonymous(server)) {
            owner.call(Writes.create("/restored-secret", List.of(grant(Permission.ALL, OWNER))));
            owner.call(Writes.create("/restored-open", Acl.OPEN));
            List<String> paths = List.of("/restored-secret", "/restored-open");
            stranger.call(new Request.SetWatches(0, paths, paths, paths, List.of(), List.of(), false));
            stranger.call(new Request.SetWatches(0, paths, paths, paths, paths, paths, true));
            owner.call(setData("/restored-secret", "changed"));
            assertThat(eventPaths(stranger))
                    .as("the events of restored watches")
                    .containsOnly("/restored-open");
        }
    }

    static void persistentWatchesRespectAcls(TestedProduct product) throws Exception {
        ServerProcess server = product.shared();
        List<Acl> secret = List.of(grant(Permission.ALL, OWNER));
        try (RawSession owner = Users.session(server, OWNER);
                RawSession stranger = Users.anonymous(server)) {
            owner.call(Writes.create("/watched", Acl.OPEN));
            stranger.call(new Request.AddWatch("/watched", PERSISTENT_RECURSIVE));
            stranger.call(new Request.AddWatch("/watched/secret", PERSISTENT));
            owner.call(Writes.create("/watched/secret", secret));
            owner.call(Writes.create("/watched/secret/child", secret));
            owner.call(setData("/watched/secret", "changed"));
            owner.call(new Request.Delete("/watched/secret/child", -1));
            owner.call(Writes.create("/watched/open", Acl.OPEN));
            assertThat(eventPaths(stranger))
                    .as("the events of persistent watches")
                    .containsOnly("/watched/open");
        }
    }

    static void getAclHidesDigests(TestedProduct product) throws Exception {
        ServerProcess server = product.shared();
        Acl administrator = grant(Permission.ALL, OWNER);
        String digest = String.valueOf(administrator.id().id());
        Request getAcl = new Request.GetAcl("/digests");
        try (RawSession owner = Users.session(server, OWNER);
                RawSession reader = Users.session(server, "reader");
                RawSession stranger = Users.anonymous(server)) {
            owner.call(Writes.create("/digests", List.of(administrator, grant(Permission.READ, "reader"))));
            assertThat(String.valueOf(owner.call(getAcl).body())).contains(digest);
            assertThat(String.valueOf(reader.call(getAcl).body()))
                    .as("the ACL as a reader sees it")
                    .doesNotContain(digest);
            assertThat(stranger.attempt(getAcl).err())
                    .as("getACL without a permission")
                    .isEqualTo(ErrorCode.NO_AUTH);
        }
    }

    /** Returns the paths of the events for all changes so far. A server sends an event before any later reply. */
    private static List<String> eventPaths(RawSession session) throws IOException {
        session.call(new Request.Sync("/"));
        return session.events().stream().map(WatchEvent::path).toList();
    }
}
