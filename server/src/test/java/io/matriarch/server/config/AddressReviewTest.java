package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** This server is server 1. Its host has the addresses 10.0.0.1 and 10.0.0.11. */
class AddressReviewTest {
    private static final Map<String, String> RECORDS = Map.ofEntries(
            Map.entry("one", "10.0.0.1"),
            Map.entry("alias", "10.0.0.1"),
            Map.entry("second", "10.0.0.11"),
            Map.entry("two", "10.0.0.2"),
            Map.entry("twin", "10.0.0.2"),
            Map.entry("three", "10.0.0.3"),
            Map.entry("dual", "10.0.0.4 2001:db8::4"),
            Map.entry("multi", "10.0.0.5 10.0.1.5"),
            Map.entry("service", "10.0.0.3 10.0.0.1"),
            Map.entry("debian", "127.0.1.1"),
            Map.entry("lo2", "127.0.0.2"),
            Map.entry("lo3", "127.0.0.3"),
            Map.entry("localhost", "127.0.0.1 ::1"));

    @TempDir
    Path dir;

    private int lookups;
    private final LocalHosts machine = new LocalHosts() {
        @Override
        public @Nullable String foreignAddressesOf(String host) {
            return null;
        }

        @Override
        public Map<String, List<InetAddress>> addressesOf(Collection<String> hosts) {
            lookups++;
            Map<String, List<InetAddress>> found = new HashMap<>();
            for (String host : hosts) {
                if (!host.equals("unknown")) {
                    found.put(
                            host,
                            Stream.of(RECORDS.getOrDefault(host, host).split(" "))
                                    .map(NetUtil::createInetAddressFromIpAddressString)
                                    .toList());
                }
            }
            return found;
        }

        @Override
        public boolean hasAddress(InetAddress address) {
            return address.isLoopbackAddress()
                    || address.isAnyLocalAddress()
                    || address.getHostAddress().matches("10.0.0.11?");
        }
    };

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            debian two three    |                                | server.1          | 127.0.1.1.*no peer.*quorumListenOnAllIPs
            debian two unknown  |                                | server.1          | 127.0.1.1.*no peer
            localhost two three |                                | server.1          | loopback.*address that the peers use
            one debian three    |                                | server.2          | 127.0.1.1.*looks for server 2 on its own host
            0.0.0.0 debian three |                               | server.2          | 127.0.1.1
            one 0.0.0.0 three   |                                | server.2          | wildcard.*own host
            one alias three     |                                | server.2          | 10.0.0.1.*address of server 1.*3888
            one two twin        |                                | server.3          | 10.0.0.2.*address of server 2.*3888
            one second three    |                                | server.2          | 10.0.0.11.*this host
            one second unknown  | quorumListenOnAllIPs=true      | server.2          | 10.0.0.11.*this host
            one two multi       |                                | server.3          | several addresses .10.0.0.5, 10.0.1.5
            service two dual    |                                | server.1          | first, which is not an address of this host
            one two service     | quorumListenOnAllIPs=true      | server.3          | several addresses
            one two three       | clientPortAddress=debian       | clientPortAddress | 127.0.1.1.*only clients on this host
            one two three       | clientPortAddress=service      | clientPortAddress | not an address of this host
            ''                  | clientPortAddress=debian       | clientPortAddress | only clients on this host
            """)
    void theCheckWarnsAtTheLineOfTheName(String hosts, String more, String key, String pattern) throws IOException {
        ConfigCheck check = reader(hosts, more).check();

        assertThat(check.exitCode()).isZero();
        assertThat(doubtful(check)).singleElement().satisfies(line -> {
            assertThat(line.key()).isEqualTo(key);
            assertThat(line.meaning()).containsPattern(pattern);
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            one two three            |
            one two dual             | clientPortAddress=one
            one two three            | clientPortAddress=localhost
            one two three            | clientPortAddress=127.0.0.1
            debian two three         | quorumListenOnAllIPs=true
            one two multi            | quorumListenOnAllIPs=true
            0.0.0.0 two three        |
            debian lo2 lo3           | clientPortAddress=debian
            localhost lo2 127.0.0.3  |
            localhost one second     |
            one second 127.0.0.3     |
            debian unknown lo3       |
            """)
    void aWorkingSetupCausesNoWarning(String hosts, String more) throws IOException {
        ConfigCheck check = reader(hosts, more).check();

        assertThat(check.exitCode()).isZero();
        assertThat(doubtful(check)).isEmpty();
    }

    @Test
    void aStartDoesNotWaitForTheNamesOfThePeers() throws IOException {
        reader("debian two three", null).read();
        assertThat(lookups).isZero();

        reader("debian two three", null).check();
        assertThat(lookups).isOne();
    }

    private static List<ConfigLine> doubtful(ConfigCheck check) {
        return check.lines().stream()
                .filter(line -> line.effect() == ConfigLine.Effect.DOUBTFUL)
                .toList();
    }

    private ConfigReader reader(String hosts, @Nullable String more) throws IOException {
        Files.writeString(dir.resolve("myid"), "1");
        StringBuilder text = new StringBuilder("dataDir=" + dir.toString().replace('\\', '/'));
        text.append("\nclientPort=2181\ninitLimit=5\nsyncLimit=5\n").append(more == null ? "" : more);
        List<String> names = hosts.isEmpty() ? List.of() : List.of(hosts.split(" "));
        for (int i = 0; i < names.size(); i++) {
            text.append("\nserver.")
                    .append(i + 1)
                    .append('=')
                    .append(names.get(i))
                    .append(":2888:3888");
        }
        return new ConfigReader(Files.writeString(dir.resolve("zoo.cfg"), text), name -> null, machine);
    }
}
