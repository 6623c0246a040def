package io.matriarch.core.request.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent.EnsembleAuth;
import io.matriarch.core.port.TraceEvent.EnsembleNameChecked;
import io.matriarch.core.request.AuthenticationRules;
import io.matriarch.core.request.Server;
import io.matriarch.core.request.TestClient;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Request;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Clients that prove who they are to the host, and those that must (CLIENT-11.4 to 11.7). */
class ClientAuthenticatorTest {
    private static final AuthenticationRules RULES =
            AuthenticationRules.DEFAULT.withVerifiedByHost(Set.of("sasl", "token"));
    private static final Id BOB = new Id("sasl", "bob");

    private Server server = new Server();

    private TestClient client(AuthenticationRules rules) {
        server = new Server(Server.CONFIG.withRules(rules, ZnodeConfig.DEFAULT));
        server.clientService.serve(server.now(), server);
        TestClient client = server.connected();
        client.received();
        return client;
    }

    private void judge(TestClient client, boolean isAccepted, @Nullable String answer, Id... gained) {
        Bytes token = answer == null ? null : Bytes.utf8(answer);
        server.clientService.take(server.now(), new Event.ProofJudged(client.link, isAccepted, token, List.of(gained)));
    }

    /** One more proof the host is asked about. */
    private Effect.JudgeProof asked() {
        return (Effect.JudgeProof) server.effects.get(server.effects.size() - 1);
    }

    @Test
    void hostVerifiesSasl_andLaterRequestsWait() {
        TestClient client = client(RULES);
        client.send(new Request.Sasl(Bytes.EMPTY));
        assertThat(asked()).isEqualTo(new Effect.JudgeProof(client.link, "sasl", Bytes.EMPTY));
        client.send(new Request.WhoAmI());
        client.create("/a");
        server.settle();
        assertThat(client.received()).isEmpty();
        judge(client, true, "challenge");
        assertThat(client.received()).first().isEqualTo("#1 0");
        client.send(new Request.Sasl(Bytes.utf8("response")));
        judge(client, true, null, BOB);
        server.settle();
        assertThat(client.received()).containsExactly("#4 0", "#3 0 /a");
    }

    @Test
    void requestsAfterAuthentication_haveTheNewIdentities() {
        TestClient client = client(RULES);
        client.send(new Request.Sasl(Bytes.EMPTY));
        client.send(TestClient.create(1, "/mine", 0, List.of(new io.matriarch.wire.Acl(31, new Id("auth", "")))));
        judge(client, true, null, new Id("digest", "u:h"));
        server.settle();
        assertThat(client.received()).containsExactly("#1 0", "#2 0 /mine");
    }

    @Test
    void failedSaslClosesTheConnection_unlessFailureIsAllowed() {
        TestClient client = client(RULES);
        client.send(new Request.Sasl(Bytes.EMPTY));
        judge(client, false, null);
        assertThat(client.received()).containsExactly("#1 " + ErrorCode.AUTH_FAILED, "closed");

        TestClient kept = client(RULES.withFailedSaslAllowed(true));
        kept.send(new Request.Sasl(Bytes.EMPTY));
        judge(kept, false, null);
        assertThat(kept.received()).containsExactly("#1 0");

        TestClient owing = client(RULES.withFailedSaslAllowed(true).withRequired(Set.of("sasl")));
        owing.send(new Request.Sasl(Bytes.EMPTY));
        judge(owing, false, null);
        assertThat(owing.received()).containsExactly("#1 " + ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH, "closed");
    }

    /** kazoo repeats its request after a response without a token. */
    @Test
    void endlessSaslRequests_closeTheConnection() {
        TestClient client = client(AuthenticationRules.DEFAULT);
        for (int i = 0; i < 100; i++) {
            client.send(new Request.Sasl(Bytes.EMPTY));
        }
        assertThat(client.received()).hasSize(100).doesNotContain("closed");
        client.send(new Request.Sasl(Bytes.EMPTY));
        assertThat(client.received()).containsExactly("closed");
    }

    /** Its answer is for nobody. */
    @Test
    void verificationForAClosedConnection_changesNothing() {
        TestClient client = client(RULES);
        client.send(new Request.Sasl(Bytes.EMPTY));
        server.clientService.linkDown(server.now(), client.link, "reset");
        int before = server.effects.size();
        judge(client, true, "challenge", BOB);
        assertThat(server.effects).hasSize(before);
    }

    @Test
    void requiredAuthentication_mustPrecedeOtherRequests() {
        AuthenticationRules rules = RULES.withRequired(Set.of("digest", "token"));
        for (Request request : List.of(new Request.Ping(), new Request.CloseSession(), new Request.WhoAmI())) {
            TestClient client = client(rules);
            client.send(request);
            assertThat(client.received())
                    .as("%s", request)
                    .containsExactly("#1 " + ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH, "closed");
        }
        TestClient digest = client(rules);
        digest.auth("digest", "u:p");
        digest.send(new Request.WhoAmI());
        assertThat(digest.received()).containsExactly("#-4 0", "#1 0");

        TestClient token = client(rules);
        token.auth("token", "t");
        assertThat(asked()).isEqualTo(new Effect.JudgeProof(token.link, "token", Bytes.utf8("t")));
        judge(token, true, null, new Id("token", "bob"));
        token.send(new Request.WhoAmI());
        assertThat(token.received()).containsExactly("#-4 0", "#1 0");
    }

    @Test
    void clientOfAnotherEnsemble_isClosedWithoutAReply() {
        TestClient client = client(RULES.withEnsembles(Set.of("east")));
        client.auth("ensemble", "east");
        client.auth("ensemble", "");
        client.auth("ensemble", "west");
        assertThat(client.received()).containsExactly("#-4 0", "#-4 0", "closed");
        assertThat(server.effects)
                .containsSubsequence(
                        new Effect.Trace(new EnsembleNameChecked(EnsembleAuth.MATCHED)),
                        new Effect.Trace(new EnsembleNameChecked(EnsembleAuth.SKIPPED)),
                        new Effect.Trace(new EnsembleNameChecked(EnsembleAuth.MISMATCHED)));

        TestClient unknown = client(RULES);
        unknown.auth("ensemble", "east");
        assertThat(unknown.received()).containsExactly("#-4 " + ErrorCode.AUTH_FAILED, "closed");
    }

    @Test
    void digestAuthenticationCanBeDisabled() {
        TestClient client = client(RULES.withDigest(null));
        client.auth("digest", "u:p");
        assertThat(client.received()).containsExactly("#-4 " + ErrorCode.AUTH_FAILED, "closed");
    }

    @Test
    void anUnknownSchemeIsLogged_unlessItLooksLikeCredentials() {
        client(RULES).auth("digets", "ann:secret");
        assertThat(server.effects.toString()).contains("the scheme digets").doesNotContain("secret");
        client(RULES).auth("ann:secret", "digest");
        assertThat(server.effects.toString()).contains("an invalid scheme").doesNotContain("secret");
    }
}
