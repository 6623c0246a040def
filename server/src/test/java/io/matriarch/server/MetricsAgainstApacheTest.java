package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.client.RawSession;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.election.PeerState;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The page for Prometheus in each role, against what ZooKeeper 3.9.4 had on its own: names, types and labels. What is missing must
 * be in the manual, and nothing else may be there.
 */
@Timeout(120)
@VerifyTier
class MetricsAgainstApacheTest {
    private static final String HEADING = "## Unsupported metrics";
    private static final Pattern TYPE = Pattern.compile("# TYPE (\\S+) (\\S+)");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");
    private static final Pattern NAME = Pattern.compile("`([^`]+)`");

    @TempDir
    Path dir;

    private final ReservedPorts ports = new ReservedPorts();
    private final List<MatriarchServer> servers = new ArrayList<>();

    @AfterEach
    void stop() throws IOException {
        servers.forEach(MatriarchServer::kill);
        ports.close();
    }

    @Test
    void standalone() throws Exception {
        MatriarchServer server = start(1, List.of());
        assertThat(server.awaitServing(Duration.ofSeconds(30))).isTrue();
        use(server);
        compare("standalone", server);
    }

    @Test
    void inEachRoleOfAnEnsemble() throws Exception {
        List<MemberConfig> members = List.of(ports.voter(1), ports.voter(2), ports.voter(3), ports.observer(4));
        for (int sid = 1; sid <= members.size(); sid++) {
            start(sid, members);
        }
        for (MatriarchServer server : servers) {
            assertThat(server.awaitServing(Duration.ofSeconds(60))).isTrue();
            use(server);
        }
        Set<PeerState> seen = new TreeSet<>();
        for (MatriarchServer server : servers) {
            PeerState role = server.status().role();
            if (seen.add(role)) {
                compare(
                        role == PeerState.LEADING ? "leader" : role == PeerState.FOLLOWING ? "follower" : "observer",
                        server);
            }
        }
        assertThat(seen).hasSize(3);
    }

    private MatriarchServer start(long sid, List<MemberConfig> members) {
        ServerConfig.Builder config = ServerConfig.builder()
                .dataDir(dir.resolve("s" + sid))
                .preAllocBytes(0)
                .clientAddress("127.0.0.1", 0)
                .admin(AdminSettings.at("127.0.0.1", 0));
        if (!members.isEmpty()) {
            config.ensemble(members.get((int) sid - 1).sid(), members);
        }
        MatriarchServer server = MatriarchServer.start(config.build());
        servers.add(server);
        return server;
    }

    private static void use(MatriarchServer server) throws IOException {
        try (RawSession client = RawSession.open(server.clientPort(), 20_000)) {
            String path = "/of" + server.config().self();
            client.call(new Request.Create(OpCode.CREATE, path, Bytes.EMPTY, Acl.OPEN, 0, Request.Create.NO_TTL));
            client.call(new Request.GetData(path, false));
        }
    }

    private static void compare(String role, MatriarchServer server) throws Exception {
        Map<String, Figure> ours = parse(page(server));
        Set<String> documented = documented(role);
        Set<String> missing = new TreeSet<>();
        Set<String> different = new TreeSet<>();
        for (String line : Files.readAllLines(Path.of("src/test/resources/apache/metrics-" + role + ".txt"))) {
            List<String> words = List.of(line.split(" "));
            Figure own = ours.get(words.get(0));
            if (own == null) {
                missing.add(words.get(0));
            } else if (!own.type.equals(words.get(1)) || !own.labels.containsAll(words.subList(2, words.size()))) {
                different.add(line + " but ours: " + own);
            }
        }
        assertThat(different).as("of a %s, not as Apache's", role).isEmpty();
        assertThat(missing).as("missing at a %s, and not in the manual", role).isSubsetOf(documented);
        assertThat(documented)
                .as("in the manual as missing, and there at a %s", role)
                .doesNotContainAnyElementsOf(ours.keySet());
    }

    /** @param labels names of labels; of quantiles with the value */
    private record Figure(String type, Set<String> labels) {}

    private static Map<String, Figure> parse(String page) {
        Map<String, Figure> figures = new TreeMap<>();
        Figure current = null;
        for (String line : page.lines().toList()) {
            Matcher type = TYPE.matcher(line);
            if (type.matches()) {
                current = new Figure(type.group(2), new TreeSet<>());
                figures.put(type.group(1), current);
            } else if (!line.startsWith("#") && current != null) {
                Matcher label = LABEL.matcher(line);
                while (label.find()) {
                    current.labels.add(
                            label.group(1).equals("quantile") ? "quantile=" + label.group(2) : label.group(1));
                }
            }
        }
        return figures;
    }

    private static String page(MatriarchServer server) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + server.adminPort() + "/metrics");
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
                .body();
    }

    /** Rows that begin with the word standalone are for that role only. */
    static Set<String> documented(String role) throws IOException {
        String page = Files.readString(Path.of("../docs/reference/compatibility.md"));
        String section = page.substring(page.indexOf(HEADING) + HEADING.length());
        int end = section.indexOf("\n## ");
        Set<String> names = new TreeSet<>();
        for (String row :
                section.substring(0, end < 0 ? section.length() : end).lines().toList()) {
            boolean isForRole = role.equals("standalone") || !row.contains(" | standalone: ");
            if (row.startsWith("| `") && isForRole) {
                Matcher name = NAME.matcher(row.substring(0, row.indexOf('|', 1)));
                while (name.find()) {
                    names.add(name.group(1));
                }
            }
        }
        return names;
    }
}
