package io.matriarch.compat.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.compat.Clients;
import io.matriarch.compat.Kazoo;
import io.matriarch.compat.Servers;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** kazoo's SASL client ends with our server as it does with Apache's, whether that has users or not. */
@Timeout(180)
@VerifyTier
class KazooLoginTest {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static final Path FILES = Path.of("target", "compat", "KazooLoginTest-files");
    private static final int BOUND_SECONDS = 40;

    @BeforeAll
    static void requireKazoo() {
        assumeTrue(Kazoo.isInstalled("puresasl"), "no kazoo with SASL here: apt-get install python3-kazoo");
    }

    private static String login(String hosts, String user, String password) throws IOException, InterruptedException {
        try (ChildProcess client =
                Kazoo.script("kazoo_login.py", hosts, user, password).start()) {
            boolean isOver = client.process().waitFor(BOUND_SECONDS, TimeUnit.SECONDS);
            return isOver
                    ? new String(client.process().getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip()
                    : "waits for ever";
        }
    }

    private static List<String> play(String name, Flavor flavor, UnaryOperator<EnsembleOptions> settings)
            throws IOException, InterruptedException {
        try (EnsembleProcess alone = SERVERS.create(name + "-" + flavor, List.of(flavor), settings)) {
            alone.startAll(Clients.SERVING_BOUND);
            List<String> outcomes = new ArrayList<>();
            outcomes.add(login(alone.connectString(), "ann", "secret of ann"));
            if (outcomes.get(0).startsWith("CONNECTED")) {
                outcomes.add(login(alone.connectString(), "bob", "wrong"));
            }
            return outcomes;
        }
    }

    @Test
    void withUsers() throws Exception {
        UnaryOperator<EnsembleOptions> known = options -> Passwords.knownTo(options, FILES);
        List<String> expected = play("users", Flavor.APACHE, known);
        assertThat(expected).first().asString().contains("ann");
        assertThat(play("users", Servers.underTest(), known)).isEqualTo(expected);
    }

    @Test
    void withoutUsers() throws Exception {
        List<String> expected = play("nobody", Flavor.APACHE, options -> options);
        assertThat(play("nobody", Servers.underTest(), options -> options)).isEqualTo(expected);
    }
}
