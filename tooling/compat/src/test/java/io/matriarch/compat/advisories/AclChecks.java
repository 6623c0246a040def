package io.matriarch.compat.advisories;

import static io.matriarch.compat.advisories.WireSession.grant;
import static io.matriarch.compat.advisories.WireSession.setData;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Permission;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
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
        try (WireSession client = new WireSession(product.shared())) {
            for (int round = 0; round < ROUNDS; round++) {
                String path = "/pending" + round;
                client.require(WireSession.create(path, Acl.OPEN));
                client.require(WireSession.create(path + "/old", Acl.OPEN));
                List<Reply> replies = client.pipeline(List.of(
                        new Request.SetAcl(path, Acl.READ, -1),
                        setData(path, "late"),
                        WireSession.create(path + "/new", Acl.OPEN),
                        new Request.Delete(path + "/old", -1),
                        new Request.Multi(List.of(setData(path, "late"))),
                        new Request.SetAcl(path, Acl.OPEN, -1)));
                assertThat(replies.get(0).err()).isZero();
                assertThat(client.require(new Request.Exists(path, false)).body())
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
        try (WireSession owner = WireSession.of(server, OWNER)) {
            owner.require(WireSession.create("/kept", acl));
            owner.require(WireSession.create("/kept/znode", acl));
            owner.require(new Request.Create(
                    OpCode.CREATE_CONTAINER,
                    "/kept/container",
                    null,
                    acl,
                    CreateMode.CONTAINER.toFlag(),
                    Request.Create.NO_TTL));
            for (String path : List.of("/kept/znode", "/kept/container")) {
                Request delete = new Request.DeleteContainer(path);
                for (Request request : List.of(delete, new Request.Multi(List.of(delete)))) {
                    try (WireSession stranger = new WireSession(server)) {
                        stranger.send(request);
                    }
                }
                owner.require(new Request.Sync("/"));
                assertThat(owner.send(new Request.Exists(path, false)).err())
                        .as("%s after a client's deleteContainer", path)
                        .isZero();
            }
        }
    }

    static void restoredWatchesRespectAcls(TestedProduct product) throws Exception {
        ServerProcess server = product.shared();
        try (WireSession owner = WireSession.of(server, OWNER);
                WireSession stranger = new WireSession(server)) {
            owner.require(WireSession.create("/restored-secret", List.of(grant(Permission.ALL, OWNER))));
            owner.require(WireSession.create("/restored-open", Acl.OPEN));
            List<String> paths = List.of("/restored-secret", "/restored-open");
            stranger.require(new Request.SetWatches(0, paths, paths, paths, List.of(), List.of(), false));
            stranger.require(new Request.SetWatches(0, paths, paths, paths, paths, paths, true));
            owner.require(setData("/restored-secret", "changed"));
            assertThat(stranger.eventPaths())
                    .as("the events of restored watches")
                    .containsOnly("/restored-open");
        }
    }

    static void persistentWatchesRespectAcls(TestedProduct product) throws Exception {
        ServerProcess server = product.shared();
        List<Acl> secret = List.of(grant(Permission.ALL, OWNER));
        try (WireSession owner = WireSession.of(server, OWNER);
                WireSession stranger = new WireSession(server)) {
            owner.require(WireSession.create("/watched", Acl.OPEN));
            stranger.require(new Request.AddWatch("/watched", PERSISTENT_RECURSIVE));
            stranger.require(new Request.AddWatch("/watched/secret", PERSISTENT));
            owner.require(WireSession.create("/watched/secret", secret));
            owner.require(WireSession.create("/watched/secret/child", secret));
            owner.require(setData("/watched/secret", "changed"));
            owner.require(new Request.Delete("/watched/secret/child", -1));
            owner.require(WireSession.create("/watched/open", Acl.OPEN));
            assertThat(stranger.eventPaths())
                    .as("the events of persistent watches")
                    .containsOnly("/watched/open");
        }
    }

    static void getAclHidesDigests(TestedProduct product) throws Exception {
        ServerProcess server = product.shared();
        Acl administrator = grant(Permission.ALL, OWNER);
        String digest = String.valueOf(administrator.id().id());
        Request getAcl = new Request.GetAcl("/digests");
        try (WireSession owner = WireSession.of(server, OWNER);
                WireSession reader = WireSession.of(server, "reader");
                WireSession stranger = new WireSession(server)) {
            owner.require(WireSession.create("/digests", List.of(administrator, grant(Permission.READ, "reader"))));
            assertThat(String.valueOf(owner.require(getAcl).body())).contains(digest);
            assertThat(String.valueOf(reader.require(getAcl).body()))
                    .as("the ACL as a reader sees it")
                    .doesNotContain(digest);
            assertThat(stranger.send(getAcl).err())
                    .as("getACL without a permission")
                    .isEqualTo(ErrorCode.NO_AUTH);
        }
    }
}
