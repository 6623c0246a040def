package io.matriarch.server;

import static io.matriarch.server.ZooKeeperJar.PROCEDURE;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import io.matriarch.server.admin.JsonValue;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.words.FourLetterWords;
import io.matriarch.wire.client.OpType;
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
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each opcode, admin command, four-letter word and metric of the newest ZooKeeper release is implemented, or
 * docs/reference/compatibility.md lists it with a reason. {@code IgnoredZooKeeperKeysTest} does the same for the settings.
 */
@Timeout(120)
@VerifyTier
class NewestZooKeeperTest {
    private static final String HOST = "127.0.0.1";
    private static final Pattern NAME = Pattern.compile("`([^`]+)`");

    /** Matches the rows about standalone servers, JMX, admin commands and the JVM, which other tests check. */
    private static final Pattern NOT_IN_REGISTRY =
            Pattern.compile("\\| (standalone:|JMX|`/commands/)|^\\| `jvm_memory_");

    private static final ReservedPorts PORTS = new ReservedPorts();
    private static final List<MatriarchServer> SERVERS = new ArrayList<>();
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static ZooKeeperJar jar;

    @BeforeAll
    static void startEachRole(@TempDir Path dir) throws Exception {
        jar = ZooKeeperJar.newest();
        List<MemberConfig> members = List.of(PORTS.voter(1), PORTS.voter(2), PORTS.observer(3));
        for (MemberConfig member : members) {
            SERVERS.add(MatriarchServer.start(ServerConfig.builder()
                    .dataDir(dir.resolve("server" + member.sid()))
                    .preAllocBytes(0)
                    .clientAddress(HOST, 0)
                    .admin(AdminSettings.at(HOST, 0))
                    .ensemble(member.sid(), members)
                    .build()));
        }
        for (MatriarchServer server : SERVERS) {
            assertThat(server.awaitServing(Duration.ofSeconds(60))).isTrue();
        }
    }

    @AfterAll
    static void stop() throws IOException {
        SERVERS.forEach(MatriarchServer::kill);
        PORTS.close();
    }

    @Test
    void opcodes() throws IOException {
        Map<String, Integer> opcodes = jar.opcodes();

        // A new opcode may have a number that ClickHouse Keeper uses for another operation.
        compare(
                "opcode",
                opcodes.keySet(),
                name -> OpType.of(opcodes.get(name)).logName().equals(name));
    }

    @Test
    void adminCommands() throws Exception {
        Set<String> known = new TreeSet<>();
        for (String name : jar.adminCommands()) {
            if (!get(SERVERS.get(0), "/commands/" + name).contains("Unknown command")) {
                known.add(name);
            }
        }

        assertThat(get(SERVERS.get(0), "/commands/none_such")).contains("Unknown command");
        compare("admin command", jar.adminCommands(), known::contains);
    }

    @Test
    void fourLetterWords() throws IOException {
        compare("four-letter word", jar.fourLetterWords(), FourLetterWords::isKnown);
    }

    @Test
    void metrics() throws Exception {
        Set<String> reported = new TreeSet<>();
        for (MatriarchServer server : SERVERS) {
            Pattern.compile("# TYPE (\\S+)")
                    .matcher(get(server, "/metrics"))
                    .results()
                    .forEach(type -> reported.add(type.group(1)));
            reported.addAll(JsonValue.object(get(server, "/commands/monitor")).keySet());
        }

        compare("Unsupported metrics", NOT_IN_REGISTRY.asPredicate().negate(), jar.metrics(), reported::contains);
    }

    private static void compare(String kind, Set<String> inJar, Predicate<String> isImplemented) throws IOException {
        compare("Supported ZooKeeper versions", row -> row.contains("| " + kind + " |"), inJar, isImplemented);
    }

    /** Compares the jar with the first column of the selected rows under a heading. */
    private static void compare(
            String heading, Predicate<String> isRow, Set<String> inJar, Predicate<String> isImplemented)
            throws IOException {
        String place = "\"" + heading + "\" in docs/reference/compatibility.md.";
        Set<String> listed = rows(heading)
                .filter(isRow)
                .flatMap(row ->
                        NAME.matcher(row.substring(0, row.indexOf('|', 1))).results())
                .map(name -> name.group(1))
                .collect(Collectors.toSet());

        assertThat(inJar.stream().filter(name -> !isImplemented.test(name) && !listed.contains(name)))
                .as("New in ZooKeeper. Implement each, or list it with a reason under " + place + PROCEDURE)
                .isEmpty();
        assertThat(listed.stream().filter(name -> !inJar.contains(name) || isImplemented.test(name)))
                .as("Implemented, or gone from ZooKeeper. Remove each from " + place + PROCEDURE)
                .isEmpty();
    }

    private static Stream<String> rows(String heading) throws IOException {
        return Files.readAllLines(Path.of("../docs/reference/compatibility.md")).stream()
                .dropWhile(line -> !line.equals("## " + heading))
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "))
                .filter(line -> line.startsWith("| `"));
    }

    private static String get(MatriarchServer server, String path) throws Exception {
        URI uri = URI.create("http://" + HOST + ":" + server.adminPort() + path);
        return HTTP.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
                .body();
    }
}
