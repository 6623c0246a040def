package io.matriarch.candidate.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientKeysTest {
    /** Returns the key with one character deleted, inserted, replaced or swapped, in every position. */
    private static List<String> mistyped(String key) {
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < key.length(); i++) {
            String before = key.substring(0, i);
            String after = key.substring(i + 1);
            keys.addAll(List.of(before + after, before + 'q' + key.charAt(i) + after, before + 'q' + after));
            if (!after.isEmpty()) {
                keys.add(before + after.charAt(0) + key.charAt(i) + after.substring(1));
            }
        }
        return keys;
    }

    @ParameterizedTest
    @ValueSource(strings = {"zookeeper.client.secure", "zookeeper.ssl.crl", "zookeeper.sasl.client"})
    void keyWithOneOrTwoTypingErrors_isRejected(String key) {
        List<String> once = mistyped(key);
        assertThat(once)
                .filteredOn(typed -> !typed.equals(key))
                .allSatisfy(
                        typed -> assertThat(ClientKeys.problem(typed, "true")).contains(typed, key));
        assertThat(once.stream().flatMap(typed -> mistyped(typed).stream()).distinct())
                .filteredOn(typed -> !typed.equals(key))
                .noneMatch(typed -> ClientKeys.problem(typed, "true") == null);
    }

    /** A file may be shared with a server or with Kafka. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "zookeeper.connect",
                "zookeeper.set.acl",
                "zookeeper.skipACL",
                "zookeeper.session.timeout.ms",
                "zookeeper.connection.timeout.ms",
                "zookeeper.serverCnxnFactory",
                "zookeeper.ssl.quorum.keyStore.location",
                "zookeeper.client.portUnification"
            })
    void keyOfAnotherReader_isAccepted(String key) {
        assertThat(ClientKeys.problem(key, "true")).isNull();
    }
}
