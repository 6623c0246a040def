package io.matriarch.core.request.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.request.AclChecks;
import io.matriarch.core.request.AclSchemes;
import io.matriarch.core.request.AuthenticationRules;
import io.matriarch.core.request.SaslScheme;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import io.matriarch.wire.client.Request;
import java.util.List;
import org.junit.jupiter.api.Test;

/** CLIENT-11. */
class AccessControlTest {
    private static final Id IP = new Id("ip", "10.1.2.3");
    private static final Id PAT = new Id("digest", "pat:hash");
    private static final Id SUPER = new Id("super", "");

    private static final AccessControl ACCESS = with(AclSchemes.DEFAULT);

    private static AccessControl with(AclSchemes schemes) {
        return new AccessControl(AclChecks.ENFORCED, schemes);
    }

    private static Acl acl(int perms, String scheme, String id) {
        return new Acl(perms, new Id(scheme, id));
    }

    private static boolean isPermitted(Acl entry, Id... identities) {
        return ACCESS.permits(List.of(entry), Permission.WRITE, List.of(identities));
    }

    @Test
    void evaluationOf11p2() {
        assertThat(ACCESS.permits(List.of(), Permission.ADMIN, List.of(IP))).isTrue();
        assertThat(isPermitted(acl(1, "world", "anyone"), IP)).isFalse();
        assertThat(isPermitted(acl(2, "world", "anyone"), IP)).isTrue();
        assertThat(isPermitted(acl(0, "world", "anyone"), IP, SUPER)).isTrue();
        assertThat(isPermitted(acl(31, "digest", "pat:hash"), IP)).isFalse();
        assertThat(isPermitted(acl(31, "digest", "pat:hash"), IP, PAT)).isTrue();
        assertThat(isPermitted(acl(31, "digest", "pat:other"), IP, PAT)).isFalse();
        assertThat(isPermitted(acl(31, "ip", "10.0.0.0/8"), IP)).isTrue();
        assertThat(isPermitted(acl(31, "ip", "11.0.0.0/8"), IP)).isFalse();
        assertThat(isPermitted(acl(31, "sasl", "bob"), new Id("sasl", "bob"))).isFalse();
    }

    @Test
    void fixUpOf11p3() {
        List<Id> ids = List.of(IP, PAT, new Id("digest", "two:h"), SUPER);
        assertThat(ACCESS.fixUp(null, ids, Long.MAX_VALUE)).isNull();
        assertThat(ACCESS.fixUp(List.of(), ids, Long.MAX_VALUE)).isNull();
        assertThat(fixUp(ids, acl(1, "world", "anyone"), acl(1, "world", "anyone"), acl(2, "ip", "1.2.3.4")))
                .containsExactly(acl(1, "world", "anyone"), acl(2, "ip", "1.2.3.4"));
        assertThat(fixUp(ids, acl(5, "auth", null)))
                .containsExactly(acl(5, "digest", "pat:hash"), acl(5, "digest", "two:h"));
        assertThat(fixUp(List.of(IP, SUPER), acl(5, "auth", ""))).isNull();
        assertThat(fixUp(ids, acl(1, "world", "nobody"))).isNull();
        assertThat(fixUp(ids, acl(1, "world", null))).isNull();
        assertThat(fixUp(ids, acl(1, null, "x"))).isNull();
        assertThat(fixUp(ids, acl(1, "super", ""))).isNull();
        assertThat(fixUp(ids, acl(1, "x509", "cn=a"))).isNull();
        assertThat(fixUp(ids, acl(1, "ip", "127.0.0.1/33"))).isNull();
        assertThat(fixUp(ids, acl(255, "digest", "a:b"))).containsExactly(acl(255, "digest", "a:b"));
        for (String bad : new String[] {"a", ":b", "a:", "a:b:c", ""}) {
            assertThat(fixUp(ids, acl(1, "digest", bad))).as(bad).isNull();
        }
    }

    private static List<Acl> fixUp(List<Id> identities, Acl... entries) {
        return ACCESS.fixUp(List.of(entries), identities, Long.MAX_VALUE);
    }

    /** CLIENT-11.4: the name in a certificate counts from the first request on, beside the address. */
    @Test
    void aCertificateSubjectIsAnIdentity() {
        Id subject = new Id("x509", "CN=pat,O=example");
        Event.ClientLinkUp client = new Event.ClientLinkUp(new LinkId(1), "10.1.2.3", List.of(subject));
        List<Id> identities = new ClientIdentities(client.address(), client.identities(), 0).list();
        assertThat(identities).containsExactly(IP, subject);
        AccessControl access = with(AclSchemes.DEFAULT.with("x509", id -> id.startsWith("CN=")));
        assertThat(access.fixUp(List.of(acl(31, "auth", "")), identities, Long.MAX_VALUE))
                .containsExactly(acl(31, "x509", "CN=pat,O=example"));
        assertThat(access.permits(List.of(acl(31, "x509", "CN=pat,O=example")), Permission.WRITE, identities))
                .isTrue();
        assertThat(access.permits(List.of(acl(31, "x509", "CN=max,O=example")), Permission.WRITE, identities))
                .isFalse();
    }

    /** CLIENT-11.4: where the scheme is configured, its ids are names as Kerberos has them. */
    @Test
    void saslEntriesNameUsersAndPrincipals() {
        AccessControl access = with(AclSchemes.DEFAULT.with("sasl", new SaslScheme("anybody")));
        List<Id> bob = List.of(IP, new Id("sasl", "bob"));
        assertThat(access.fixUp(List.of(acl(31, "auth", "")), bob, Long.MAX_VALUE))
                .containsExactly(acl(31, "sasl", "bob"));
        for (String entry : new String[] {"bob", "anybody"}) {
            assertThat(access.permits(List.of(acl(31, "sasl", entry)), Permission.READ, bob))
                    .as(entry)
                    .isTrue();
        }
        assertThat(access.permits(List.of(acl(31, "sasl", "bob@HERE")), Permission.READ, bob))
                .isFalse();
        assertThat(access.permits(
                        List.of(acl(31, "sasl", "bob")), Permission.READ, List.of(IP, new Id("sasl", "super"))))
                .isTrue();
        for (String good : new String[] {"", "bob", "a/b/c", "bob@HERE", "zk/host@HERE", "@"}) {
            assertThat(access.fixUp(List.of(acl(1, "sasl", good)), bob, Long.MAX_VALUE))
                    .as(good)
                    .isNotNull();
        }
        for (String bad : new String[] {"a@b@c", "a/b/c@d", "a@b/c"}) {
            assertThat(access.fixUp(List.of(acl(1, "sasl", bad)), bob, Long.MAX_VALUE))
                    .as(bad)
                    .isNull();
        }
    }

    /** Such entries come from another server or from earlier settings. They are kept, and grant nothing. */
    @Test
    void entriesOfUnknownSchemesMatchNoClient() {
        List<Acl> old = List.of(acl(31, "sasl", "bob"), acl(31, "x509", "CN=bob"), acl(31, "key", "bob"));
        List<Id> bob = List.of(IP, new Id("sasl", "bob"), new Id("x509", "CN=bob"), new Id("key", "bob"));
        assertThat(ACCESS.permits(old, Permission.READ, bob)).isFalse();
        assertThat(ACCESS.permits(old, Permission.READ, List.of(IP, SUPER))).isTrue();
        assertThat(AccessControl.redacted(old)).isEqualTo(old);
        assertThat(ACCESS.fixUp(old, bob, Long.MAX_VALUE)).isNull();
    }

    /** Compat: an identity of an unknown scheme is shown without its id. */
    @Test
    void whoAmIShowsUsersWithoutHashes() {
        assertThat(ACCESS.shown(List.of(IP, PAT, SUPER, new Id("sasl", "bob"))))
                .containsExactly(IP, new Id("digest", "pat"), SUPER, new Id("sasl", ""));
    }

    @Test
    void a7RedactionKeepsTheUserOnly() {
        assertThat(AccessControl.redacted(List.of(acl(1, "digest", "u:h"), acl(1, "ip", "::1"))))
                .containsExactly(acl(1, "digest", "u:x"), acl(1, "ip", "::1"));
    }

    @Test
    void a2DigestVectorAndSuper() {
        Authentication plain = new Authentication(AuthenticationRules.DEFAULT);
        String digest = "super:D/InIHSb7yEEbrWz8b9l71RjZJU=";
        assertThat(plain.identities(packet("digest", "super:test"), "::1")).containsExactly(new Id("digest", digest));
        assertThat(new Authentication(AuthenticationRules.DEFAULT.withSuperDigest(digest))
                        .identities(packet("digest", "super:test"), "::1"))
                .containsExactly(new Id("digest", digest), SUPER);
        assertThat(plain.identities(packet("ip", ""), "::1")).containsExactly(new Id("ip", "::1"));
        assertThat(plain.identities(packet("sasl", "x"), "::1")).isNull();
        assertThat(plain.identities(packet("auth", "x"), "::1")).isNull();
        assertThat(plain.identities(new Request.Auth(0, "digest", null), "::1")).isNull();
        assertThat(plain.identities(new Request.Auth(0, null, Bytes.EMPTY), "::1"))
                .isNull();
    }

    private static Request.Auth packet(String scheme, String auth) {
        return new Request.Auth(0, scheme, Bytes.utf8(auth));
    }

    @Test
    void digestUsesTheGivenAlgorithm() {
        assertThat(Authentication.digest("SHA-256", Bytes.utf8("super:test")))
                .isEqualTo("super:wjySwxg860UATFtciuZ1lpzrCHrPeov6SPu/ZD56uig=");
    }
}
