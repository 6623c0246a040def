package io.matriarch.server;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ServerConfig;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.management.Attribute;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The JMX beans of each role, against those that ZooKeeper 3.9.4 had: names, attributes, operations and their types. */
@Timeout(120)
@VerifyTier
class BeansAgainstApacheTest {
    private static final String DOMAIN = "org.apache.ZooKeeperService:";

    @TempDir
    Path dir;

    private final MBeanServer registry = ManagementFactory.getPlatformMBeanServer();
    private final ReservedPorts ports = new ReservedPorts();
    private final List<MatriarchServer> servers = new ArrayList<>();

    @AfterEach
    void stop() throws Exception {
        servers.forEach(MatriarchServer::close);
        ports.close();
        assertThat(registry.queryNames(new ObjectName(DOMAIN + "*"), null)).isEmpty();
    }

    @Test
    void standalone() throws Exception {
        MatriarchServer server = start("standalone", "clientPortAddress=127.0.0.1\nclientPort=0\n");
        assertThat(server.awaitServing(Duration.ofSeconds(30))).isTrue();
        compare("standalone", "StandaloneServer_port24305", "StandaloneServer_port" + server.clientPort(), 2);
    }

    @Test
    void inEachRoleOfAnEnsemble() throws Exception {
        StringBuilder members = new StringBuilder("initLimit=20\nsyncLimit=10\nmetricsProvider.className="
                + "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider\n"
                + "metricsProvider.httpHost=127.0.0.1\nmetricsProvider.httpPort=0\n");
        for (int sid = 1; sid <= 4; sid++) {
            members.append("server.%d=127.0.0.1:%d:%d:%s;127.0.0.1:0\n"
                    .formatted(sid, ports.next(), ports.next(), sid == 4 ? "observer" : "participant"));
        }
        for (int sid = 1; sid <= 4; sid++) {
            Files.createDirectories(dir.resolve("s" + sid));
            Files.writeString(dir.resolve("s" + sid).resolve("myid"), sid + "\n");
            start("s" + sid, members.toString());
        }
        for (MatriarchServer server : servers) {
            assertThat(server.awaitServing(Duration.ofSeconds(60))).isTrue();
        }
        Set<String> seen = new TreeSet<>();
        for (MatriarchServer server : servers) {
            String role = switch (server.status().role()) {
                case LEADING -> "leader";
                case FOLLOWING -> "follower";
                default -> "observer";
            };
            if (seen.add(role)) {
                String recorded = role.equals("leader") ? "3" : role.equals("follower") ? "1" : "4";
                compare(role, recorded, server.config().self().toString(), 7);
            }
        }
        assertThat(seen).containsExactly("follower", "leader", "observer");
    }

    @Test
    void withoutAQuorum() throws Exception {
        startMember(1, memberLines(3));
        String top = DOMAIN + "name0=ReplicatedServer_id1";
        infoOf(top + ",name1=replica.1,name2=LeaderElection");

        assertThat(registry.getAttribute(new ObjectName(top), "QuorumSize")).isEqualTo(3);
        assertThat(registry.getAttribute(new ObjectName(top + ",name1=replica.1"), "State"))
                .isEqualTo("leaderelection");
    }

    @Test
    void outsideTheConfiguration() throws Exception {
        List<String> lines = memberLines(4);
        Path committed = Files.write(dir.resolve("s1.cfg.dynamic.100000000"), lines.subList(0, 3));
        startMember(1, List.of("dynamicConfigFile=" + committed));
        startMember(4, List.of(lines.get(0), lines.get(1), lines.get(3)));
        String replica = DOMAIN + "name0=ReplicatedServer_id4,name1=replica.";
        // Server 4 learns of server 3 from the configuration that excludes it.
        infoOf(replica + 3);

        infoOf(replica + 4);
        assertThat(registry.getAttribute(new ObjectName(replica + 4), "PartOfEnsemble"))
                .isEqualTo(false);
    }

    private List<String> memberLines(int count) throws Exception {
        List<String> lines = new ArrayList<>();
        for (int sid = 1; sid <= count; sid++) {
            lines.add("server.%d=127.0.0.1:%d:%d".formatted(sid, ports.next(), ports.next()));
        }
        return lines;
    }

    private void startMember(int sid, List<String> members) throws Exception {
        Files.writeString(Files.createDirectories(dir.resolve("s" + sid)).resolve("myid"), sid + "\n");
        start(
                "s" + sid,
                "clientPortAddress=127.0.0.1\nclientPort=0\ninitLimit=20\nsyncLimit=10\nreconfigEnabled=true\n"
                        + String.join("\n", members));
    }

    private MatriarchServer start(String name, String lines) throws Exception {
        Path data = Files.createDirectories(dir.resolve(name));
        Path file = dir.resolve(name + ".cfg");
        Files.writeString(file, "dataDir=" + data + "\nadmin.enableServer=false\npreAllocSize=64\n" + lines);
        MatriarchServer server = MatriarchServer.start(ServerConfig.load(file));
        servers.add(server);
        return server;
    }

    /** Where ids differ, {@code recorded} was the one of the server that was recorded. */
    private void compare(String role, String recorded, String own, int beans) throws Exception {
        List<String> missing = new ArrayList<>();
        int found = 0;
        MBeanInfo bean = null;
        for (String line : Files.readAllLines(Path.of("src/test/resources/apache/jmx-" + role + ".txt"))) {
            if (line.startsWith("org")) {
                bean = line.contains("Connections") ? null : infoOf(renamed(line, recorded, own));
                found += bean == null ? 0 : 1;
            } else if (bean != null && !has(bean, line.strip())) {
                missing.add(line.strip().replaceAll("[ \\[].*", ""));
            }
        }
        assertThat(found).as("beans of a %s", role).isGreaterThanOrEqualTo(beans);
        assertThat(missing)
                .as("attributes and operations that a %s lacks", role)
                .isSubsetOf(MetricsAgainstApacheTest.documented(role));
    }

    private static String renamed(String name, String recorded, String own) {
        if (recorded.length() > 1) {
            return name.replace(recorded, own);
        }
        // Of the others only how many there are matters.
        return name.replace("_id" + recorded, "_id" + own)
                .replace("replica." + own, "replica.other")
                .replace("replica." + recorded, "replica." + own)
                .replace("replica.other", "replica." + recorded);
    }

    private MBeanInfo infoOf(String name) throws Exception {
        ObjectName object = new ObjectName(name);
        await(name)
                .atMost(Duration.ofSeconds(10))
                .until(() -> registry.queryNames(new ObjectName(DOMAIN + "*"), null), found -> found.contains(object));
        MBeanInfo info = registry.getMBeanInfo(object);
        String[] names =
                Stream.of(info.getAttributes()).map(MBeanAttributeInfo::getName).toArray(String[]::new);
        List<String> told = registry.getAttributes(object, names).asList().stream()
                .map(Attribute::getName)
                .toList();
        assertThat(told).as("attributes of %s that have a value", name).containsExactly(names);
        return info;
    }

    private static boolean has(MBeanInfo bean, String line) {
        if (line.contains("->")) {
            String[] words = line.split("\\[] -> ");
            return Stream.of(bean.getOperations())
                    .anyMatch((MBeanOperationInfo each) -> each.getName().equals(words[0])
                            && each.getReturnType().equals(words[1]));
        }
        String[] words = line.split(" ");
        return Stream.of(bean.getAttributes())
                .anyMatch(each ->
                        each.getName().equals(words[0]) && each.getType().equals(words[1]));
    }
}
