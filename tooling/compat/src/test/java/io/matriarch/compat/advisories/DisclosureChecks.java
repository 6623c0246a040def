package io.matriarch.compat.advisories;

import static io.matriarch.compat.advisories.Users.grant;
import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.compat.Clients;
import io.matriarch.harness.client.RawSession;
import io.matriarch.harness.client.Writes;
import io.matriarch.harness.ensemble.FourLetterWord;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Permission;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks what a server writes to its logs and reports to anonymous callers. */
final class DisclosureChecks {
    private static final String FORGED_LINE = "FORGED line";
    private static final String FORGED_FIELD = "forged=field";

    private DisclosureChecks() {}

    static void clientTextCreatesNoLogLine(TestedProduct product) throws IOException {
        ServerProcess server = product.shared();
        String text = "west\n" + FORGED_LINE + "\r" + FORGED_LINE;
        try (RawSession client = Users.anonymous(server)) {
            assertThat(client.attempt(new Request.Auth(0, "ensemble", Bytes.utf8(text)))
                            .err())
                    .isNotZero();
        }
        assertThat(linesAfter(server, "(requested a different|Unexpected) ensemble"))
                .as("the log after an ensemble name with line breaks")
                .noneMatch(line -> line.startsWith(FORGED_LINE));
    }

    static void clientTextCreatesNoAuditField(TestedProduct product) throws Exception {
        ServerProcess server = product.shared();
        String name = "ann\t" + FORGED_FIELD + "\n" + FORGED_FIELD;
        try (RawSession named = Users.session(server, name);
                RawSession client = Users.anonymous(server)) {
            named.call(Writes.create("/audited", Acl.OPEN));
            client.call(new Request.SetAcl("/audited", List.of(grant(Permission.ALL, name)), -1));
            client.call(Writes.create("/audited-last", Acl.OPEN));
        }
        List<String> fields = linesAfter(server, "znode=/audited-last").stream()
                .flatMap(line -> Stream.of(line.split("\t", -1)))
                .filter(field -> field.contains(FORGED_FIELD))
                .toList();
        assertThat(fields)
                .as("the audit fields with a client's text")
                .noneMatch(field -> field.startsWith(FORGED_FIELD));
        assertThat(fields).anyMatch(field -> field.startsWith("user=")).anyMatch(field -> field.startsWith("acl="));
    }

    static void watchListingsAreOff(TestedProduct product) throws IOException {
        for (String word : List.of("wchp", "wchc")) {
            assertThat(FourLetterWord.send(product.shared().clientAddress(), word, Clients.SERVING_BOUND))
                    .as("the response to %s", word)
                    .contains("not in the whitelist");
        }
    }

    /** Waits until the log has a match for {@code regex}, and then returns all its lines. */
    private static List<String> linesAfter(ServerProcess server, String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        await("the log line " + regex)
                .until(() -> pattern.matcher(TestedProduct.logOf(server)).find());
        return TestedProduct.logOf(server).lines().toList();
    }
}
