package io.matriarch.bench.light;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The variants of the light workload.
 *
 * <p>With TLS, the client port of Matriarch and ZooKeeper also accepts plaintext, which the benchmark uses only to find the leader. Here
 * and with {@code --tls}, their P-256 key is in a PKCS #12 file with keytool's default encryption.
 */
public enum LightTransport {
    /** No encryption. */
    PLAINTEXT,
    /** Mutual TLS for clients and between the servers. */
    TLS;

    /** Returns the name for {@code --only} and in the results. */
    public String workload() {
        return "light-" + name().toLowerCase(Locale.ROOT);
    }

    /** Returns the variants whose name starts with one of the prefixes. */
    public static List<LightTransport> matching(List<String> prefixes) {
        return Arrays.stream(values())
                .filter(transport -> prefixes.stream().anyMatch(transport.workload()::startsWith))
                .toList();
    }
}
