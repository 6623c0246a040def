package io.matriarch.core.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.request.AclChecks;
import io.matriarch.core.request.TestClient;
import io.matriarch.core.session.SessionPasswords;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.KeeperRequest;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.OpResult;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules that let a client in. {@link NonInterferenceTest} covers those that keep it out. */
class PrivateSubtreesTest {
    private static final List<Acl> ONLY_A = List.of(new Acl(Permission.ALL, SharedServer.id("a")));
    private static final List<Acl> PASSWORD = List.of(new Acl(Permission.ALL, new Id("digest", "solr:hash")));

    private final SharedServer shared = new SharedServer();
    private final TestClient a = shared.client("a");
    private final TestClient b = shared.client("b");

    @BeforeEach
    void createZnodes() {
        shared.create("/a/leader", "", ONLY_A);
        shared.create("/a/leader/secret", "", PASSWORD);
        shared.create("/a/leaders", "", Acl.OPEN);
    }

    private static Request get(String path) {
        return new Request.GetData(path, false);
    }

    @Test
    void aGrant_lendsTheOwnersRightsBelowItsPath_untilItIsWithdrawn() {
        b.answer(new Request.AddWatch("/", 1));
        shared.require(SharedServer.policyWith("grant r /a/leader x509:CN=b"));

        a.answer(TestClient.create(OpCode.CREATE, "/a/leader/first", 0, ONLY_A));
        a.answer(TestClient.create(OpCode.CREATE, "/a/leaders/first", 0));
        assertThat(b.received()).containsExactly("Created /a/leader/first");
        assertThat(b.err(get("/a/leader/first"))).isZero();
        assertThat(b.err(get("/a/leader/missing"))).isEqualTo(ErrorCode.NO_NODE);
        assertThat(List.of(
                        get("/a"),
                        get("/a/leaders"),
                        get("/a/leader/secret"),
                        TestClient.set("/a/leader/first", -1),
                        new Request.Delete("/a/leader/first", -1),
                        TestClient.create(OpCode.CREATE, "/a/leader/b", 0)))
                .allMatch(request -> b.err(request) == ErrorCode.NO_AUTH);

        shared.require(SharedServer.policyWith(""));
        a.answer(new Request.Delete("/a/leader/first", -1));
        assertThat(b.received()).isEmpty();
        assertThat(b.err(get("/a/leader"))).isEqualTo(ErrorCode.NO_AUTH);
    }

    @Test
    void aGrantToCreateAndDelete_coversTheChildrenButNotItsOwnPath() {
        shared.require(SharedServer.policyWith("grant cd /a/leaders x509:CN=b"));

        assertThat(b.err(TestClient.create(OpCode.CREATE, "/a/leaders/b", 0))).isZero();
        assertThat(b.err(new Request.Delete("/a/leaders/b", -1))).isZero();
        assertThat(b.err(new Request.Delete("/a/leaders", -1))).isEqualTo(ErrorCode.NO_AUTH);
    }

    @Test
    void theOwner_isStillBoundByAcls_andByItsQuota() {
        assertThat(a.err(get("/a/leader/secret"))).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(a.err(get("/zookeeper/quota/a/zookeeper_stats"))).isZero();
        assertThat(a.answer(new Request.Multi(List.of(new Request.Check("/zookeeper/quota/a", -1))))
                        .body())
                .isEqualTo(new Response.MultiResults(List.of(new OpResult(OpCode.CHECK, ErrorCode.OK, null))));
        assertThat(a.err(TestClient.set("/zookeeper/quota/a/zookeeper_limits", -1)))
                .isEqualTo(ErrorCode.NO_AUTH);
        assertThat(a.err(TestClient.create(OpCode.CREATE, "/zookeeper/quota/shop/zookeeper_limits", 0)))
                .isEqualTo(ErrorCode.NO_AUTH);
    }

    @Test
    void aSecondOwner_usesTheZnodesOfTheFirst() {
        shared.require(SharedServer.policyWith("private /a x509:CN=successor"));

        assertThat(shared.client("successor").err(TestClient.set("/a/leader", -1)))
                .isZero();
    }

    @Test
    void aFormerOwner_losesAccessWithItsNextRequest() {
        assertThat(a.err(get("/a/leaders"))).isZero();

        shared.require(new Request.SetData(IsolationPolicy.PATH, Bytes.utf8("private /a x509:CN=successor"), -1));

        assertThat(a.err(get("/a/leaders"))).isEqualTo(ErrorCode.NO_AUTH);
    }

    @Test
    void aNestedSubtree_excludesTheOuterOwner_evenIfItsRootIsMissing() {
        shared.require(SharedServer.policyWith("private /a/leaders x509:CN=b\nprivate /a/new x509:CN=b"));

        assertThat(b.err(get("/a/leaders"))).isZero();
        assertThat(a.err(get("/a/leader"))).isZero();
        assertThat(a.err(TestClient.set("/a/leader", -1))).isZero();
        assertThat(List.of(
                        get("/a/leaders"),
                        new Request.Delete("/a/leaders", -1),
                        TestClient.create(OpCode.CREATE, "/a/new", 0)))
                .allMatch(request -> a.err(request) == ErrorCode.NO_AUTH);
    }

    @Test
    void aRecursiveRemovalFromAbove_stopsAtAPrivateRoot() {
        shared.create("/open", "", Acl.OPEN);
        shared.create("/open/x", "", Acl.OPEN);
        shared.create("/open/x/a", "", Acl.OPEN);
        shared.require(new Request.SetAcl("/open", Acl.OPEN, -1));
        shared.require(SharedServer.policyWith("private /open/x/a x509:CN=a"));

        assertThat(b.err(new KeeperRequest.RemoveRecursive("/open/x", 10))).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(a.err(new KeeperRequest.RemoveRecursive("/open/x", 10))).isZero();
    }

    @Test
    void aNamedAdministrator_hasEveryPermission_andAMonitorHasNone() {
        shared.require(SharedServer.policyWith("administrator x509:CN=ann\nmonitor x509:CN=max"));
        TestClient ann = shared.client("ann");
        TestClient max = shared.client("max");

        assertThat(List.of(get("/a/leader/secret"), get(IsolationPolicy.PATH), TestClient.set("/a/leaders", -1)))
                .allMatch(request -> ann.err(request) == ErrorCode.OK && max.err(request) == ErrorCode.NO_AUTH);
        assertThat(ann.answer(new Request.GetAllChildrenNumber("/")).body())
                .isEqualTo(new Response.ChildCount(shared.server.tree.nodeCount() - 1));
    }

    @Test
    void theOwnersCount_includesItsOwnSubtree() {
        Supplier<Integer> count = () -> ((Response.ChildCount)
                        a.answer(new Request.GetAllChildrenNumber("/")).body())
                .count();
        int before = count.get();

        shared.create("/a/leaders/x", "", Acl.OPEN);

        assertThat(count.get()).isEqualTo(before + 1);
    }

    @Test
    void aChangeOfThePolicy_appliesToWritesBeforeItIsCommitted() {
        shared.require(SharedServer.policyWith("grant w /a x509:CN=b"));
        b.received();

        shared.admin.send(SharedServer.policyWith(""));
        int xid = b.send(TestClient.set("/a/leaders", -1));
        shared.server.settle();

        assertThat(b.received()).containsExactly("#" + xid + " " + ErrorCode.NO_AUTH);
    }

    @Test
    void deletingThePolicy_endsTheProtection_andOnlyAnAdministratorCanCreateOne() {
        shared.require(new Request.SetAcl("/zookeeper", Acl.OPEN, -1));
        assertThat(b.err(new Request.Delete(IsolationPolicy.PATH, -1))).isEqualTo(ErrorCode.NO_AUTH);

        shared.require(new Request.Delete(IsolationPolicy.PATH, -1));

        assertThat(b.err(get("/a/leaders"))).isZero();
        assertThat(b.err(new Request.Create(
                        OpCode.CREATE, IsolationPolicy.PATH, Bytes.EMPTY, Acl.OPEN, 0, Request.Create.NO_TTL)))
                .isEqualTo(ErrorCode.NO_AUTH);
        assertThat(shared.admin.err(new Request.Create(
                        OpCode.CREATE, IsolationPolicy.PATH, Bytes.EMPTY, Acl.OPEN, 1, Request.Create.NO_TTL)))
                .as("an ephemeral policy")
                .isEqualTo(ErrorCode.BAD_ARGUMENTS);
        assertThat(shared.admin.err(TestClient.create(OpCode.CREATE, IsolationPolicy.PATH, 0)))
                .as("the policy 'x'")
                .isEqualTo(ErrorCode.BAD_ARGUMENTS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"privat /c x509:CN=c", "revoked all x059:CN=a", "revoked all x509:a", "grant r /c x509:CN=b"})
    void anInvalidPolicy_isRejected(String line) {
        assertThat(shared.admin.err(SharedServer.policyWith(line))).isEqualTo(ErrorCode.BAD_ARGUMENTS);
    }

    @Test
    void aWitness_closesASession_butDoesNotSeeItsZnodes() {
        a.answer(TestClient.create(OpCode.CREATE, "/a/leaders/lock", 1));
        TestClient witness = shared.link("witness");
        witness.resume(a.sessionId, SharedServer.SECRET.of(a.sessionId));

        assertThat(witness.answer(new Request.GetEphemerals("/")).body()).isEqualTo(new Response.Ephemerals(List.of()));
        assertThat(witness.err(new Request.CloseSession())).isZero();
        assertThat(shared.server.tree.find("/a/leaders/lock")).isNull();
    }

    @Test
    void withoutTheSetting_thePolicyIsAnOrdinaryZnode() {
        SharedServer plain = new SharedServer(AclChecks.ENFORCED, SessionPasswords.DERIVABLE);
        plain.require(SharedServer.policyWith("nonsense\nadministrator x509:CN=b\nrevoked all x509:CN=b"));

        assertThat(plain.client("b").err(get("/a"))).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(plain.client("b").err(get(IsolationPolicy.PATH))).isZero();
    }
}
