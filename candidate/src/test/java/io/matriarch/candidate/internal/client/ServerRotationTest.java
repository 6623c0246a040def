package io.matriarch.candidate.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ServerRotationTest {
    private final Map<String, List<Integer>> dns = new HashMap<>();

    private InetAddress[] resolve(String host) throws UnknownHostException {
        if (!dns.containsKey(host)) {
            throw new UnknownHostException(host);
        }
        List<InetAddress> found = new ArrayList<>();
        for (int last : dns.get(host)) {
            found.add(InetAddress.getByAddress(host, new byte[] {127, 0, 0, (byte) last}));
        }
        return found.toArray(InetAddress[]::new);
    }

    private ServerRotation of(String... hosts) {
        return new ServerRotation(
                Stream.of(hosts)
                        .map(host -> InetSocketAddress.createUnresolved(host, 2181))
                        .toList(),
                this::resolve);
    }

    /** The last byte of each address, or 0 if it is unresolved. */
    private static List<Integer> attempts(ServerRotation rotation, int count) {
        return Stream.generate(() -> rotation.next(0))
                .limit(count)
                .map(address ->
                        address.isUnresolved() ? 0 : (int) address.getAddress().getAddress()[3])
                .toList();
    }

    @Test
    void attemptsAreShortenedOnlyIfThereIsAnotherServer() {
        dns.put("one", List.of(1));
        dns.put("all", List.of(1, 2, 3));

        assertThat(Stream.of("one", "all")
                        .map(host -> List.of(InetSocketAddress.createUnresolved(host, 2181)))
                        .map(servers -> new ServerRotation(servers, this::resolve, 9).size()))
                .containsExactly(1, 9);
    }

    @Test
    void oneNameForAllServers_repeatsNoAddressBeforeAllOthers() {
        dns.put("zk", List.of(1, 2, 3, 4, 5));
        ServerRotation rotation = of("zk");

        assertThat(rotation.size()).isEqualTo(5);
        List<Integer> tried = attempts(rotation, 50);
        for (int i = 0; i + 5 <= tried.size(); i++) {
            assertThat(tried.subList(i, i + 5)).containsExactlyInAnyOrder(1, 2, 3, 4, 5);
        }
        assertThat(rotation.next(0).getHostString())
                .as("the name that TLS verifies")
                .isEqualTo("zk");
    }

    @Test
    void changedAddresses_areUsedAtOnce() {
        dns.put("zk", List.of(1, 2, 3));
        ServerRotation rotation = of("zk");
        int used = attempts(rotation, 1).get(0);

        dns.put("zk", List.of(used, 8, 9));

        assertThat(attempts(rotation, 2)).containsExactlyInAnyOrder(8, 9);
    }

    @Test
    void unknownName_costsOneAttemptOfEachRound() {
        dns.put("a", List.of(1));
        dns.put("b", List.of(2));

        assertThat(attempts(of("a", "b", "gone"), 6)).containsExactlyInAnyOrder(0, 0, 1, 1, 2, 2);
    }
}
