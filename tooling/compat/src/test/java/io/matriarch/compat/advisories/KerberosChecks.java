package io.matriarch.compat.advisories;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.client.RawSession;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.kerberos.KerberosRealm;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;

/** Checks what a valid Kerberos ticket entitles its holder to. Each check has its own KDC. */
final class KerberosChecks {
    private static final String SERVICE = "zookeeper/127.0.0.1";

    private KerberosChecks() {}

    /** The server may reject the login or ignore the request for another identity. No mapping rule matches the client's principal. */
    static void clientKeepsItsIdentity(TestedProduct product) throws Exception {
        try (KerberosRealm realm = new KerberosRealm(product.keyDirectory("client-kerberos"), SERVICE, "ann")) {
            realm.writeJaas("jaas.conf", realm.section("Server", SERVICE));
            realm.makeDefault();
            Subject ann = realm.login("ann");
            try (EnsembleProcess standalone = product.start(
                    "client-kerberos",
                    options -> realm.knownTo(options, "jaas.conf")
                            .withSetting(
                                    "authProvider.sasl", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider")
                            .withSetting("security.auth_to_local", "RULE:[2:$1]"))) {
                assertThat(identitiesAfterLogin(standalone.server(1), ann, "ann@EXAMPLE.COM"))
                        .contains("ann@EXAMPLE.COM");
                assertThat(identitiesAfterLogin(standalone.server(1), ann, "bob"))
                        .as("the identities of ann, who asked to act as bob")
                        .doesNotContain("bob");
            }
        }
    }

    private static List<String> identitiesAfterLogin(ServerProcess server, Subject subject, String authorizationId)
            throws Exception {
        try (RawSession client = Users.anonymous(server)) {
            Subject.callAs(subject, () -> logIn(client, authorizationId));
            return client.attempt(new Request.WhoAmI()).body() instanceof Response.WhoAmI who
                    ? who.ids().stream().map(id -> String.valueOf(id.id())).toList()
                    : List.of();
        }
    }

    private static boolean logIn(RawSession client, String authorizationId) throws IOException {
        SaslClient mechanism = Sasl.createSaslClient(
                new String[] {"GSSAPI"}, authorizationId, "zookeeper", "127.0.0.1", Map.of(), null);
        byte[] challenge = new byte[0];
        while (!mechanism.isComplete()) {
            byte[] token = mechanism.evaluateChallenge(challenge);
            Reply reply = client.attempt(new Request.Sasl(Bytes.wrap(token == null ? new byte[0] : token)));
            if (!(reply.body() instanceof Response.SaslToken next)) {
                return false;
            }
            Bytes bytes = next.token();
            challenge = bytes == null ? new byte[0] : bytes.toByteArray();
        }
        return true;
    }

    static void peerWithoutHostIsRejected(TestedProduct product) throws Exception {
        try (KerberosRealm realm = new KerberosRealm(product.keyDirectory("peer-kerberos"), SERVICE, "ann")) {
            realm.writeJaas("jaas.conf", realm.section("QuorumServer", SERVICE), realm.section("QuorumLearner", "ann"));
            PeerChecks.assertNoQuorum(
                    product.create(
                            "peer-kerberos",
                            2,
                            options -> PeerChecks.requiringSasl(realm.knownTo(options, "jaas.conf"))
                                    .withSetting("quorum.auth.kerberos.servicePrincipal", SERVICE)),
                    "ann@EXAMPLE.COM(, whose host is not an ensemble member| is not authorized to connect)");
        }
    }
}
