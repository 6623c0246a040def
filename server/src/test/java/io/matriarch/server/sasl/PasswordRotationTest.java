package io.matriarch.server.sasl;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ConfigCheck;
import io.matriarch.server.config.QuorumSasl;
import io.matriarch.server.config.ReloadableJaas;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.link.RecordedEvents;
import io.matriarch.server.quorum.QuorumPort;
import io.matriarch.wire.ServerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the reloading of the JAAS file and the steps of "Password rotation" in docs/guide/authentication.md. */
@Timeout(60)
class PasswordRotationTest {
    private static final String ENSEMBLE = """
            initLimit=10
            syncLimit=5
            server.1=127.0.0.1:2888:3888
            server.2=127.0.0.1:2889:3889
            quorum.auth.enableSasl=true
            quorum.auth.learnerRequireSasl=true
            quorum.auth.serverRequireSasl=true
            """;

    @TempDir
    Path dir;

    private final List<String> notices = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    @Test
    void clientPasswordIsRotatedWithoutAFailedLogin() throws IOException {
        Path jaas = Files.writeString(dir.resolve("jaas.conf"), users("user_ann=old"));
        ServerConfig config = read(jaas, "");
        ClientLogins logins = new ClientLogins(config.clientAccess().sasl());
        assertThat(accepted(logins, "ann", "old", "new")).containsExactly("old");

        change(config, jaas, users("user_ann=old alternate_ann=new user_bob=other"));
        assertThat(accepted(logins, "ann", "old", "new", "other", "")).containsExactly("old", "new");
        assertThat(accepted(logins, "bob", "old", "new", "other")).containsExactly("other");

        change(config, jaas, users("user_ann=new"));
        assertThat(accepted(logins, "ann", "old", "new")).containsExactly("new");
        assertThat(accepted(logins, "bob", "other")).isEmpty();
        assertThat(notices).hasSize(2);
        assertThat(warnings).isEmpty();
    }

    @Test
    void alternatePasswordWorksWithSpecialCharacters() throws IOException {
        for (String user : List.of("zoë", "李", "a,b=\"c\\")) {
            for (String password : List.of("pä:ss", "пароль", "\", response=\"")) {
                String options =
                        quoted("user_" + user) + "=old " + quoted("alternate_" + user) + "=" + quoted(password);
                ServerConfig config = read(Files.writeString(dir.resolve("jaas.conf"), users(options)), "");
                assertThat(accepted(new ClientLogins(config.clientAccess().sasl()), user, "old", password, "x"))
                        .containsExactly("old", password);
            }
        }
    }

    @Test
    void superPasswordOverridesTheReloadedFile() throws IOException {
        Path jaas = Files.writeString(dir.resolve("jaas.conf"), users("user_super=a"));
        ServerConfig config = read(jaas, "SASLAuthenticationProvider.superPassword=set");
        change(config, jaas, users("user_super=b alternate_super=c"));
        assertThat(accepted(new ClientLogins(config.clientAccess().sasl()), "super", "a", "b", "c", "set"))
                .containsExactly("set");
    }

    @Test
    void invalidOrPartialFileKeepsThePreviousUsers() throws IOException {
        Path jaas = Files.writeString(dir.resolve("jaas.conf"), users("user_ann=old"));
        ServerConfig config = read(jaas, "");
        ReloadableJaas<?> file = config.clientAccess().sasl().reloadable();
        ClientLogins logins = new ClientLogins(config.clientAccess().sasl());
        String next = "Client { a.B required; };\n" + users("user_ann=\"hunter2\"");
        List<String> invalid = new ArrayList<>(List.of("Server { a.Krb5LoginModule required storeKey=true; };"));
        for (int length = 0; length < next.length(); length++) {
            invalid.add(next.substring(0, length));
        }
        for (String text : invalid) {
            change(config, jaas, text);
            assertThat(file.failure())
                    .singleElement()
                    .asString()
                    .contains(jaas.toString())
                    .doesNotContain("hunter");
        }
        Files.delete(jaas);
        poll(config);
        poll(config);
        assertThat(warnings).hasSize(invalid.size() + 1).last().asString().contains("no such file");
        assertThat(accepted(logins, "ann", "old", "hunter2")).containsExactly("old");

        change(config, jaas, next);
        assertThat(accepted(logins, "ann", "old", "hunter2")).containsExactly("hunter2");
        assertThat(file.failure()).isEmpty();
    }

    @Test
    void fileThatIsStillChangingCausesNoWarning() throws IOException {
        Path jaas = Files.writeString(dir.resolve("jaas.conf"), users("user_ann=old"));
        ServerConfig config = read(jaas, "");
        for (String text : List.of("", "Server {")) {
            Files.writeString(jaas, text);
            config.clientAccess().sasl().reloadable().poll(notices::add, warnings::add);
        }
        change(config, jaas, users("user_ann=new"));
        assertThat(notices).hasSize(1);
        assertThat(warnings).isEmpty();
    }

    /** Kubernetes updates a mounted Secret by replacing the link ..data. The size and the timestamp can stay the same. */
    @Test
    void swappedSymbolicLinkIsDetected() throws IOException {
        Path first = Files.writeString(
                Files.createDirectory(dir.resolve("..1")).resolve("jaas.conf"), users("user_ann=old"));
        Path second = Files.writeString(
                Files.createDirectory(dir.resolve("..2")).resolve("jaas.conf"), users("user_ann=new"));
        Files.setLastModifiedTime(second, Files.getLastModifiedTime(first));
        Path data = Files.createSymbolicLink(dir.resolve("..data"), Path.of("..1"));
        ServerConfig config = read(Files.createSymbolicLink(dir.resolve("jaas.conf"), Path.of("..data/jaas.conf")), "");
        Files.move(
                Files.createSymbolicLink(dir.resolve("..data_tmp"), Path.of("..2")),
                data,
                StandardCopyOption.ATOMIC_MOVE);
        poll(config);
        assertThat(accepted(new ClientLogins(config.clientAccess().sasl()), "ann", "old", "new"))
                .containsExactly("new");
    }

    /** Each step reaches one server before the other, and they must be able to connect in both directions at all times. */
    @Test
    void quorumPasswordIsRotatedServerByServer() throws Exception {
        String original = quorum("user_zk=old", "old");
        List<Path> files = List.of(
                Files.writeString(dir.resolve("1.conf"), original), Files.writeString(dir.resolve("2.conf"), original));
        List<ServerConfig> configs = List.of(read(files.get(0), ENSEMBLE), read(files.get(1), ENSEMBLE));
        List<RecordedEvents> events = List.of(new RecordedEvents(), new RecordedEvents());
        try (PeerPorts ports = new PeerPorts(dir, "127.0.0.1", 40, 20_000)) {
            List<QuorumPort> servers = new ArrayList<>();
            for (int i = 0; i < 2; i++) {
                servers.add(ports.quorumPort(i + 1, configs.get(i).quorumSasl().orElseThrow(), events.get(i)));
                ports.onLoop(servers.get(i)::listen);
            }
            long link = 0;
            String both = "user_zk=old alternate_zk=new";
            for (String step : List.of(quorum(both, "old"), quorum(both, "new"), quorum("user_zk=new", "new"))) {
                for (int changed = 0; changed < 2; changed++) {
                    change(configs.get(changed), files.get(changed), step);
                    for (int from = 0; from < 2; from++) {
                        connect(ports, servers.get(from), --link, 2 - from);
                        // The last step closes the earlier connections.
                        events.get(from).nextSkipping(Event.LinkDown.class, Event.LeaderLinkUp.class);
                        events.get(1 - from).nextSkipping(Event.LinkDown.class, Event.LearnerLinkUp.class);
                    }
                }
            }
            change(configs.get(0), files.get(0), original);
            connect(ports, servers.get(0), --link, 2);
            Event.LinkDown down;
            do {
                down = events.get(0).next(Event.LinkDown.class);
            } while (down.link().value() != link);
            assertThat(down.reason()).contains("rejected", "zk");
        }
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    @VerifyTier
    void withdrawnQuorumPassword_closesOnlyTheConnectionsThatUsedIt(int changed) throws Exception {
        String both = "user_zk=old alternate_zk=new";
        List<Path> files = List.of(
                Files.writeString(dir.resolve("1.conf"), quorum(both, "old")),
                Files.writeString(dir.resolve("2.conf"), quorum(both, "old")));
        List<ServerConfig> configs = List.of(read(files.get(0), ENSEMBLE), read(files.get(1), ENSEMBLE));
        List<RecordedEvents> events = List.of(new RecordedEvents(), new RecordedEvents());
        try (PeerPorts ports = new PeerPorts(dir, "127.0.0.1", 40, 20_000)) {
            QuorumPort follower =
                    ports.quorumPort(1, configs.get(0).quorumSasl().orElseThrow(), events.get(0));
            ports.onLoop(ports.quorumPort(2, configs.get(1).quorumSasl().orElseThrow(), events.get(1))::listen);
            List<LinkId> links = new ArrayList<>();
            for (long link : List.of(-1L, -2L)) {
                connect(ports, follower, link, 2);
                links.add(events.get(0).next(Event.LeaderLinkUp.class).link());
                links.add(events.get(1).next(Event.LearnerLinkUp.class).link());
                change(configs.get(0), files.get(0), quorum(both, "new"));
            }

            change(configs.get(changed), files.get(changed), quorum("user_zk=new alternate_zk=next", "next"));

            for (int side = 0; side < 2; side++) {
                assertThat(events.get(side).next(Event.LinkDown.class).link()).isEqualTo(links.get(side));
            }
            ports.onLoop(() -> {});
            assertThat(events).allMatch(RecordedEvents::isEmpty);
            assertThat(events.get(changed).nextTrace().toString()).contains("user zk", "removed");
        }
    }

    @Test
    void quorumSectionsChangeTogetherOrNotAtAll() throws IOException {
        Path jaas = Files.writeString(dir.resolve("jaas.conf"), quorum("user_zk=old", "old"));
        ServerConfig config = read(jaas, ENSEMBLE);
        change(config, jaas, quorum("user_zk=new", "new").lines().findFirst().orElseThrow());
        assertThat(warnings).singleElement().asString().contains("section QuorumLearner is missing");
        assertThat(config.quorumSasl().orElseThrow().reloadable().current())
                .isEqualTo(QuorumSasl.digest(true, true, "zk", "old", Map.of("zk", "old")));
    }

    private static void connect(PeerPorts ports, QuorumPort from, long link, long to) {
        ports.onLoop(() -> from.connect(new LinkId(link), new ServerId(to)));
    }

    private static String users(String options) {
        return "Server { a.DigestLoginModule required " + options + "; };";
    }

    private static String quorum(String users, String password) {
        return "Quorum" + users(users) + "\nQuorumLearner { a.B optional; a.B required username=zk password=" + password
                + "; };";
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    private ServerConfig read(Path jaas, String lines) throws IOException {
        Files.writeString(dir.resolve("myid"), "1");
        Path file = Files.writeString(dir.resolve("zoo.cfg"), "dataDir=" + dir + "\nclientPort=2181\n" + lines);
        return ConfigCheck.of(file, Map.of("java.security.auth.login.config", jaas.toString()), Map.of())
                .config()
                .orElseThrow();
    }

    private void change(ServerConfig config, Path jaas, String text) throws IOException {
        Files.writeString(jaas, text);
        poll(config);
    }

    private void poll(ServerConfig config) {
        ReloadableJaas<?> file = config.isStandalone()
                ? config.clientAccess().sasl().reloadable()
                : config.quorumSasl().orElseThrow().reloadable();
        file.poll(notices::add, warnings::add);
        file.poll(notices::add, warnings::add);
    }

    private static List<String> accepted(ClientLogins logins, String user, String... passwords) throws SaslException {
        List<String> accepted = new ArrayList<>();
        for (String password : passwords) {
            // ZooKeeper's Java client sends an authorization id, and kazoo does not.
            boolean isAccepted = logsIn(logins, user, password, true);
            assertThat(logsIn(logins, user, password, false)).isEqualTo(isAccepted);
            if (isAccepted) {
                accepted.add(password);
            }
        }
        return accepted;
    }

    private static boolean logsIn(ClientLogins logins, String user, String password, boolean hasAuthorizationId)
            throws SaslException {
        SaslClient client = Sasl.createSaslClient(
                new String[] {Digest.MECHANISM},
                hasAuthorizationId ? user : null,
                "zookeeper",
                "zk-sasl-md5",
                Map.of(),
                callbacks -> {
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
        AcceptorExchange server = logins.dialogue();
        byte[] response = client.evaluateChallenge(server.answer(new byte[0]));
        byte[] confirmation;
        try {
            confirmation = server.answer(response);
        } catch (SaslException rejected) {
            return false;
        }
        client.evaluateChallenge(confirmation);
        return client.isComplete() && server.isComplete();
    }
}
