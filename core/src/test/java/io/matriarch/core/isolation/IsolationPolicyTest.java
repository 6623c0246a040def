package io.matriarch.core.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IsolationPolicyTest {
    private static IsolationPolicy parse(String text) {
        return IsolationPolicy.parse(Bytes.utf8(text));
    }

    @Test
    void theStoredFormat_isReadAndWrittenUnchanged() {
        String text = """
                private /my%20app/100%2520 x509:CN=billing,O=Example Inc
                grant cr /my%20app/100%2520/é digest:reports:aGFzaA==
                administrator sasl:ann
                monitor ip:10.0.0.9
                revoked 1799071200 x509:CN=billing
                revoked all digest:old:aGFzaA==
                """;

        IsolationPolicy policy = parse("\uFEFF# comment\r\n\r\n" + text.replace("\n", " \r\n"));

        assertThat(policy.problems()).isEmpty();
        assertThat(policy.encode().asUtf8()).isEqualTo(text);
        assertThat(policy.subtreeOf("/my app/100%20/x").owners())
                .containsExactly(new Id("x509", "CN=billing,O=Example Inc"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "private /a",
                "private a x509:CN=a",
                "private /a/ x509:CN=a",
                "private / x509:CN=a",
                "private /zookeeper/x x509:CN=a",
                "private /a CN=a",
                "private /a b x509:CN=a",
                "grant rx /a x509:CN=a",
                "grant /a r x509:CN=a",
                "monitor",
                "Monitor x509:CN=a",
                "revoked x509:CN=a",
                "revoked 5 digest:a:b",
                "revoked -1 x509:CN=a",
                "revoked all x509:CN=a # stolen",
                "revoked all x509:"
            })
    void anInvalidLine_isReportedByItsNumber_andTheOthersApply(String line) {
        IsolationPolicy policy = parse("private /a x509:CN=a\n" + line);

        assertThat(policy.problems()).singleElement().asString().startsWith("line 2: ");
        assertThat(policy.rules()).hasSize(1);
    }

    @Test
    void theIndex_findsWhatASearchOfAllRootsFinds() {
        Random random = new Random(1);
        // "Aa" and "BB" have the same hash code.
        List<String> names = List.of("/Aa", "/BB", "/A", "/app1", "/app2");
        Supplier<String> paths = () -> Stream.generate(() -> names.get(random.nextInt(names.size())))
                .limit(1 + random.nextInt(4))
                .collect(Collectors.joining());
        for (int round = 0; round < 200; round++) {
            List<String> roots =
                    Stream.generate(paths).limit(random.nextInt(30)).toList();
            IsolationPolicy policy = parse(roots.stream()
                    .map(root -> "private " + root + " x509:CN=a\n")
                    .collect(Collectors.joining()));
            for (String path : Stream.generate(paths).limit(30).toList()) {
                String innermost = roots.stream()
                        .filter(root -> (path + "/").startsWith(root + "/"))
                        .max(String::compareTo)
                        .orElse(null);
                PrivateSubtree found = policy.subtreeOf(path);
                assertThat(found == null ? null : found.root())
                        .as("%s in %s", path, roots)
                        .isEqualTo(innermost);
                assertThat(policy.hasPrivateBelow(path))
                        .isEqualTo(roots.stream().anyMatch(root -> root.startsWith(path + "/")));
            }
        }
    }

    @Test
    void aRestore_keepsTheCurrentRules_andAddsOnlyRevocationsAndMissingSubtrees() {
        String current = "private /a x509:CN=a\nrevoked 9 x509:CN=a\n";
        String added = "private /b x509:CN=b\ngrant r /b x509:CN=a\nrevoked 5 x509:CN=b\n";
        String withdrawn =
                "private /a x509:CN=former\ngrant r /a x509:CN=b\nadministrator x509:CN=ann\nrevoked 5 x509:CN=a\n";

        assertThat(parse(current)
                        .afterRestoring(parse(withdrawn + added))
                        .encode()
                        .asUtf8())
                .isEqualTo(current + added);
    }
}
