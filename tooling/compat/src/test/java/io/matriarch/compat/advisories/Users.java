package io.matriarch.compat.advisories;

import io.matriarch.harness.client.RawSession;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.security.NoSuchAlgorithmException;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/** Sessions and ACL entries for the digest identities of the checks. */
final class Users {
    private static final int SESSION_MILLIS = 30_000;

    private Users() {}

    static RawSession anonymous(ServerProcess server) throws IOException {
        return RawSession.open(server.clientAddress(), SESSION_MILLIS);
    }

    static RawSession session(ServerProcess server, String user) throws IOException {
        RawSession session = anonymous(server);
        session.call(new Request.Auth(0, "digest", Bytes.utf8(credentialsOf(user))));
        return session;
    }

    static String credentialsOf(String user) {
        return user + ":secret";
    }

    static Acl grant(int permissions, String user) throws NoSuchAlgorithmException {
        return new Acl(permissions, new Id("digest", DigestAuthenticationProvider.generateDigest(credentialsOf(user))));
    }
}
