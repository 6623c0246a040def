package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.harness.client.RawSession;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.QuorumSasl;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.disk.DiskSpaceMonitor;
import io.matriarch.server.internal.disk.DiskUsage;
import io.matriarch.server.internal.disk.FsyncWatchdog;
import io.matriarch.server.internal.log.TraceLog;
import io.matriarch.server.link.Route;
import io.matriarch.server.tls.Certificates;
import io.matriarch.server.waiting.Losses;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The lines that the manual says to alert on, against what servers in trouble write. */
@Timeout(120)
@VerifyTier
class AlertLinesTest {

    private static final String HEADING = "Lines to alert on";
    private static final Pattern ROW = Pattern.compile("\\| (`.+?`) \\|.*");
    private static final Pattern QUOTED = Pattern.compile("`(.+?)`");

    @TempDir
    Path dir;

    private final ReservedPorts ports = new ReservedPorts();
    private final BlockingFileSystem slow = new BlockingFileSystem();
    private final BlockingFileSystem slower = new BlockingFileSystem();
    private final List<AutoCloseable> open = new ArrayList<>();
    private final List<MatriarchServer> started = new ArrayList<>();
    private final Logger log = (Logger) LoggerFactory.getLogger("io.matriarch");
    private final Lines lines = new Lines();

    private static final class Lines extends AppenderBase<ILoggingEvent> {
        final BlockingQueue<String> texts = new LinkedBlockingQueue<>();

        @Override
        protected void append(ILoggingEvent event) {
            texts.add(event.getLevel() + " " + event.getFormattedMessage());
        }
    }

    @BeforeEach
    void listen() {
        lines.start();
        log.addAppender(lines);
    }

    @AfterEach
    void stop() throws Exception {
        log.detachAppender(lines);
        slow.letGo();
        slower.letGo();
        for (AutoCloseable each : open) {
            each.close();
        }
        started.forEach(MatriarchServer::kill);
        ports.close();
    }

    @Test
    void eachPatternOfTheManualIsInALineThatServersWrite() throws Exception {
        List<String> patterns = new ArrayList<>(documented());
        assertThat(patterns).hasSizeGreaterThan(10);
        getIntoTrouble();
        List<String> seen = new ArrayList<>();
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!patterns.isEmpty()) {
            String line = lines.texts.poll(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            assertThat(line)
                    .as("a line with one of %s, after %s", patterns, seen)
                    .isNotNull();
            seen.add(line);
            patterns.removeIf(pattern -> Pattern.compile(pattern).matcher(line).find());
        }
    }

    /** Those of the table under the heading, in whatever page that is. */
    private static List<String> documented() throws IOException {
        List<String> patterns = new ArrayList<>();
        try (Stream<Path> pages = Files.walk(Path.of("../docs"))) {
            for (Path page :
                    pages.filter(file -> file.toString().endsWith(".md")).toList()) {
                boolean isInside = false;
                for (String line : Files.readAllLines(page)) {
                    isInside = line.startsWith("#") ? line.endsWith(HEADING) : isInside;
                    Matcher row = ROW.matcher(line);
                    if (isInside && row.matches()) {
                        QUOTED.matcher(row.group(1)).results().forEach(quoted -> patterns.add(atOnce(quoted.group(1))));
                    }
                }
            }
        }
        return patterns;
    }

    /** A pattern that waits for two digits of seconds is tried on the same line with one. */
    private static String atOnce(String pattern) {
        return pattern.replace("[0-9]{2,}", "[0-9]+");
    }

    private void getIntoTrouble() throws Exception {
        joinAfterTestingAStandaloneServer();
        callTwoServersByOneId();
        hangADisk();
        closeAQuorumPort();
        secureOneOfTwo();
        refuseAClient();
        fillATree();
        new DiskSpaceMonitor(new ServerId(1), dir, dir, at -> new DiskUsage(at, 1000, 970, 30)).measure();
        tellWhatNeedsALongerStory();
    }

    private void refuseAClient() throws Exception {
        Path file = Files.writeString(
                dir.resolve("proofs.cfg"),
                "dataDir=" + dir.resolve("proofs") + "\nclientPort=0\nadmin.enableServer=false\nauthProvider.1="
                        + OwnSchemeTest.Tokens.class.getName() + "\n");
        MatriarchServer server = MatriarchServer.start(ServerConfig.load(file));
        started.add(server);
        ZooKeeper client = new ZooKeeper("127.0.0.1:" + server.clientPort(), 10_000, event -> {});
        open.add(client);
        client.addAuthInfo("token", new byte[0]);
    }

    private void fillATree() throws IOException {
        start(1, List.of(ports.voter(1), ports.voter(2)), config -> config.memory(new MemoryBudget(16 << 20, 100)));
    }

    private static void tellWhatNeedsALongerStory() {
        TraceLog traces = new TraceLog(new ServerId(1));
        traces.trace(new TraceEvent.DigestMismatch(new Zxid(5), "rebuilt"));
        traces.trace(new TraceEvent.ForeignHistory(new ServerId(2), new EnsembleId(1), new EnsembleId(2)));
        traces.trace(new TraceEvent.QuotaExceeded("/a", "bytes", true, 12, 10));
        traces.trace(new TraceEvent.WriteTooLong(5, OpCode.MULTI, 2_000_000, 1_048_575));
        traces.trace(new TraceEvent.DatabaseNotRestored("this server does not lead"));
        traces.trace(new TraceEvent.RestoreOutcomeUnknown("there is no quorum"));
        Losses losses = new Losses();
        for (int i = 0; i < Losses.MANY; i++) {
            losses.traced(i, new TraceEvent.LeaderLost(new ServerId(2), 40, "closed"));
        }
        assertThat(losses.areMany(Losses.MANY)).isTrue();
        traces.trace(new TraceEvent.Warning(TraceEvent.Topic.ELECTION, losses.headline(12)));
    }

    private void joinAfterTestingAStandaloneServer() throws Exception {
        Path tested = dir.resolve("tested");
        MatriarchServer alone = MatriarchServer.start(ServerConfig.builder()
                .dataDir(tested)
                .clientAddress("127.0.0.1", 0)
                .build());
        started.add(alone);
        RawSession client = RawSession.open(alone.clientPort(), 10_000);
        create(client, "/test");
        client.call(new Request.Delete("/test", -1));
        Files.delete(tested.resolve("version-2/snapshot.0")); // noticed at shutdown
        alone.close();
        List<MemberConfig> members = List.of(ports.voter(1), ports.voter(2), ports.voter(3));
        start(2, members);
        MatriarchServer three = start(3, members, config -> config.clientAddress("127.0.0.1", 0));
        assertThat(three.awaitServing(Duration.ofSeconds(30))).isTrue();
        create(RawSession.open(three.clientPort(), 10_000), "/data");
        start(1, members, config -> config.dataDir(tested), null, new RealFileSystem());
    }

    private void callTwoServersByOneId() throws Exception {
        List<MemberConfig> members = List.of(ports.voter(1), ports.voter(2), ports.voter(3));
        start(2, members);
        start(1, members);
        // The duplicate is empty, so it joins only a leader that has a quorum without a server 1.
        assertThat(start(3, members).awaitServing(Duration.ofSeconds(30))).isTrue();
        start(1, List.of(ports.voter(1), members.get(1), members.get(2)));
    }

    private void hangADisk() throws Exception {
        List<MemberConfig> members = List.of(ports.voter(1), ports.voter(2), ports.voter(3));
        start(1, members, config -> config.fsyncsLog(true), null, slow);
        slow.hold();
        start(2, members);
        start(3, members);
        MatriarchServer alone = MatriarchServer.startOn(
                slower,
                null,
                ServerConfig.builder()
                        .dataDir(dir.resolve("alone"))
                        .clientAddress("127.0.0.1", 0)
                        .build());
        started.add(alone);
        RawSession client = RawSession.open(alone.clientPort(), 30_000);
        slower.hold();
        new Thread(() -> create(client, "/a"), "writer").start();
        CompletableFuture.delayedExecutor(FsyncWatchdog.FIRST_SECONDS + 2, TimeUnit.SECONDS)
                .execute(slower::letGo);
    }

    private static void create(RawSession client, String path) {
        try {
            client.call(new Request.Create(OpCode.CREATE, path, Bytes.EMPTY, Acl.OPEN, 0, 0));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void closeAQuorumPort() throws Exception {
        List<MemberConfig> members = List.of(ports.voter(1), ports.voter(2));
        int wall = ports.next();
        Route route = wanted -> CompletableFuture.completedFuture(
                wanted.getPort() == members.get(1).quorumPort()
                        ? new InetSocketAddress(InetAddress.getLoopbackAddress(), wall)
                        : wanted);
        // With long ticks the elected server is not given up before it is warned of.
        start(2, members, config -> config.tickMillis(5_000));
        start(1, members, config -> config.tickMillis(5_000), route, new RealFileSystem());
        ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        open.add(other);
        start(1, List.of(MemberConfig.participant(1, "127.0.0.1", other.getLocalPort(), ports.next()), ports.voter(2)));
        start(1, List.of(MemberConfig.participant(1, "127.0.0.1", ports.next(), other.getLocalPort()), ports.voter(2)));
    }

    private void secureOneOfTwo() throws Exception {
        Certificates certificates = new Certificates(dir);
        var key = certificates.key("zk", "ip:127.0.0.1");
        var trust = certificates.trusting("trust", key);
        List<MemberConfig> members = List.of(ports.voter(1), ports.voter(2));
        start(1, members, config -> config.quorumTls(Certificates.tls(key, trust, true, false)));
        start(2, members);
        List<MemberConfig> others = List.of(ports.voter(1), ports.voter(2));
        start(1, others, config -> config.quorumSasl(QuorumSasl.digest(true, true, "zoe", "a", Map.of("zoe", "a"))));
        start(2, others, config -> config.quorumSasl(QuorumSasl.digest(true, true, "zoe", "b", Map.of("zoe", "b"))));
    }

    private MatriarchServer start(long sid, List<MemberConfig> members) {
        return start(sid, members, config -> {});
    }

    private MatriarchServer start(long sid, List<MemberConfig> members, Consumer<ServerConfig.Builder> more) {
        return start(sid, members, more, null, new RealFileSystem());
    }

    private MatriarchServer start(
            long sid,
            List<MemberConfig> members,
            Consumer<ServerConfig.Builder> more,
            @Nullable Route route,
            FileSystem files) {
        ServerConfig.Builder config = ServerConfig.builder()
                .dataDir(dir.resolve("server" + started.size()))
                .limits(20, 10)
                .fsyncsLog(false)
                .ensemble(new ServerId(sid), members);
        more.accept(config);
        MatriarchServer server = MatriarchServer.startOn(files, route, config.build());
        started.add(server);
        return server;
    }
}
