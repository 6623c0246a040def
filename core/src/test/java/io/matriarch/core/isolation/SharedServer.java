package io.matriarch.core.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.request.AclChecks;
import io.matriarch.core.request.AclSchemes;
import io.matriarch.core.request.Server;
import io.matriarch.core.request.TestClient;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.core.request.write.TxnPreparation;
import io.matriarch.core.request.write.WriteFixtures;
import io.matriarch.core.session.SessionPasswords;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.util.List;

/** A server as {@code init} sets it up, with the applications a and b, and the superuser. */
final class SharedServer {
    static final String POLICY = "private /a x509:CN=a\nprivate /shop/b x509:CN=b\n";
    static final SessionPasswords SECRET = new SessionPasswords(List.of("secret"));
    static final long ISSUED = 1000;

    final Server server;
    final TestClient admin;

    SharedServer() {
        this(AclChecks.ISOLATED, SECRET);
    }

    SharedServer(AclChecks checks, SessionPasswords passwords) {
        ZnodeConfig config = ZnodeConfig.DEFAULT
                .withAclChecks(checks)
                .withSchemes(AclSchemes.DEFAULT.with("x509", id -> id.startsWith("CN=")))
                .withKeeper(true)
                .withTtl(true)
                .withQuotas(true);
        server = new Server(Server.CONFIG.withAccess(null, config).withPasswords(passwords));
        server.preparation = new TxnPreparation(
                server.tree, true, session -> false, WriteFixtures.noReconfig(), WriteFixtures.NO_LIMIT, config);
        server.clientService.serve(server.now(), server);
        admin = connect(new TestClient(server, "10.0.0.1", List.of(id("admin"), new Id("super", "")), ISSUED));
        require(new Request.SetAcl("/", Acl.READ, -1));
        require(new Request.SetAcl("/zookeeper", Acl.READ, -1));
        create("/shop", "", Acl.READ);
        create("/a", "", List.of(new Acl(Permission.ALL, id("a"))));
        create("/shop/b", "", List.of(new Acl(Permission.ALL, id("b"))));
        create(IsolationPolicy.PATH, POLICY, Acl.OPEN);
        // As zkCli.sh creates quotas.
        create("/zookeeper/quota/shop", "", Acl.OPEN);
        for (String root : List.of("/a", "/shop/b")) {
            create("/zookeeper/quota" + root, "", Acl.OPEN);
            create("/zookeeper/quota" + root + "/zookeeper_limits", "count=-1,bytes=-1=;countHardLimit=12", Acl.OPEN);
            create("/zookeeper/quota" + root + "/zookeeper_stats", "count=0,bytes=0", Acl.OPEN);
        }
    }

    static Id id(String name) {
        return new Id("x509", "CN=" + name);
    }

    /** Opens a connection with the certificate of {@code name}, without a handshake. */
    TestClient link(String name) {
        return new TestClient(server, "10.0.0.1", List.of(id(name)), ISSUED);
    }

    TestClient client(String name) {
        return connect(link(name));
    }

    TestClient connect(TestClient client) {
        client.connect(10_000);
        server.settle();
        client.connected();
        return client;
    }

    static Request policyWith(String lines) {
        return new Request.SetData(IsolationPolicy.PATH, Bytes.utf8(POLICY + lines), -1);
    }

    void create(String path, String data, List<Acl> acl) {
        require(new Request.Create(OpCode.CREATE, path, Bytes.utf8(data), acl, 0, Request.Create.NO_TTL));
    }

    void require(Request request) {
        assertThat(admin.err(request)).as("%s", request).isZero();
    }

    List<String> log() {
        return server.effects.stream()
                .filter(Effect.Trace.class::isInstance)
                .map(effect -> ((Effect.Trace) effect).event().toString())
                .toList();
    }
}
