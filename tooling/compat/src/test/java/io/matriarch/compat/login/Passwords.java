package io.matriarch.compat.login;

import io.matriarch.harness.ensemble.EnsembleOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;

/** The users of a server that lets clients log in by DIGEST-MD5. */
final class Passwords {
    static final String SASL = "org.apache.zookeeper.server.auth.SASLAuthenticationProvider";
    private static final String USERS = """
            Server {
                org.apache.zookeeper.server.auth.DigestLoginModule required
                user_ann="secret of ann" user_bob="secret of bob" user_root="secret of root" user_super="old secret"
                // ZooKeeper must be able to read a file with a second password.
                alternate_ann="next secret of ann";
            };
            """;

    private Passwords() {}

    /** Has a server know them, and its access lists too. */
    static EnsembleOptions knownTo(EnsembleOptions options, Path directory) {
        try {
            Path file = Files.createDirectories(directory.toAbsolutePath()).resolve("jaas.conf");
            Files.writeString(file, USERS);
            return options.withJvmFlag("-Djava.security.auth.login.config=" + file)
                    .withSetting("authProvider.sasl", SASL);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A client's side of a login; {@code wanted} is the user that it wants to go by. */
    static SaslClient client(String user, String password, String wanted) throws SaslException {
        return Sasl.createSaslClient(
                new String[] {"DIGEST-MD5"}, wanted, "zookeeper", "zk-sasl-md5", Map.of(), callbacks -> {
                    for (Callback callback : callbacks) {
                        if (callback instanceof NameCallback name) {
                            name.setName(user);
                        } else if (callback instanceof PasswordCallback secret) {
                            secret.setPassword(password.toCharArray());
                        } else if (callback instanceof RealmCallback realm) {
                            realm.setText(realm.getDefaultText());
                        }
                    }
                });
    }

    static SaslClient client(String user) throws SaslException {
        return client(user, "secret of " + user, user);
    }
}
