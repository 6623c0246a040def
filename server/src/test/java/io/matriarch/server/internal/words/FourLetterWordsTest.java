package io.matriarch.server.internal.words;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.request.ClientStats;
import io.matriarch.core.request.ThrottleFigures;
import io.matriarch.core.session.SessionRules;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.inspection.CallerAccess;
import io.matriarch.server.internal.inspection.ConnectionStatus;
import io.matriarch.server.metrics.ProcessInfo;
import io.matriarch.server.metrics.StatusSnapshot;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Texts to the byte, as SURFACE-3.2 records them from a live server. */
class FourLetterWordsTest {
    private static final String MEMBERSHIP = "server.1=a:1:2:participant\nversion=0";
    private static final ClientStats IDLE = new ClientStats(0, 0, 0, 0, 0, 0, 0, ThrottleFigures.NONE);
    private static final StatusSnapshot LOOKING =
            new StatusSnapshot(null, false, false, "looking", Zxid.ZERO, 0, IDLE, 0, null, "");

    /** What the line of a live server said. */
    private static final ClientStats.Link TALKING = new ClientStats.Link(
            new LinkId(1),
            "127.0.0.1",
            0x10000112669000bL,
            10_000,
            0,
            2,
            2,
            1795312759236L,
            0,
            OpCode.EXISTS,
            1,
            0xe3,
            1621470,
            0,
            0,
            0.6,
            0);

    @TempDir
    Path dir;

    @Test
    void srvrOfALeader() {
        assertThat(answer("srvr", leading())).isEqualTo("Zookeeper version: " + ProcessInfo.version() + """

                        Latency min/avg/max: 0/2.6857/86
                        Received: 390
                        Sent: 483
                        Connections: 2
                        Outstanding: 1
                        Zxid: 0x1000000e3
                        Mode: leader
                        Node count: 56
                        Proposal sizes last/min/max: 48/36/92
                        """);
    }

    @Test
    void statHasALinePerConnectionAndThenAnEmptyOne() {
        assertThat(answer("stat", leading())).contains("""

                        Clients:
                         /127.0.0.1:59430[1](queued=0,recved=2,sent=2)
                         /127.0.0.1:59431[0](queued=0,recved=0,sent=0)

                        Latency min/avg/max: 0/2.6857/86
                        """);
    }

    @Test
    void consTellsWhatEachSessionDidLast() {
        assertThat(answer("cons", leading())).isEqualTo("""
                         /127.0.0.1:59430[1](queued=0,recved=2,sent=2,sid=0x10000112669000b,lop=EXIS,est=1795312759236,to=10000,\
                        lcxid=0x1,lzxid=0xe3,lresp=1621470,llat=0,minlat=0,avglat=0,maxlat=0)
                         /127.0.0.1:59431[0](queued=0,recved=0,sent=0)

                        """);
    }

    @Test
    void whoServesNobodyShowsNothingAndForgetsNothing() {
        for (String word : List.of("srst", "crst", "dump", "wchs", "wchc", "wchp")) {
            assertThat(answer(word, LOOKING)).isEqualTo("This ZooKeeper instance is not currently serving requests\n");
        }
        assertThat(answer("hash", LOOKING)).isEqualTo("This ZooKeeper instance is not currently serving requests");
    }

    @Test
    void idleAverageLatencyHasOneDecimal() {
        StatusSnapshot idle = new StatusSnapshot(null, true, false, "standalone", Zxid.ZERO, 5, IDLE, 0, null, "");

        assertThat(answer("srvr", idle))
                .contains("\nLatency min/avg/max: 0/0.0/0\n")
                .doesNotContain("Proposal");
    }

    @Test
    void versionKeepsTheShapeThatToolsMatch() {
        assertThat(ProcessInfo.version())
                .matches("3\\.\\d+\\.\\d+-matriarch-\\S+, built on \\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d UTC");
    }

    @Test
    void serverWithoutQuorumSaysSo() {
        for (String word : List.of("srvr", "stat", "mntr", "conf")) {
            assertThat(answer(word, LOOKING)).isEqualTo("This ZooKeeper instance is not currently serving requests\n");
        }
        assertThat(answer("isro", LOOKING)).isEqualTo("null");
        assertThat(answer("ruok", LOOKING)).isEqualTo("imok");
        assertThat(answer("isro", leading())).isEqualTo("rw");
    }

    @Test
    void aReadOnlyServerSaysThatItIs() {
        StatusSnapshot readOnly =
                new StatusSnapshot(null, false, true, "read-only", new Zxid(0xe3L), 56, IDLE, 0, null, "");

        assertThat(answer("isro", readOnly)).isEqualTo("ro");
        assertThat(answer("srvr", readOnly))
                .startsWith("Zookeeper version: " + ProcessInfo.version()
                        + "\nREAD-ONLY mode; serving only read-only clients\nLatency min/avg/max: 0/0.0/0\n")
                .contains("\nZxid: 0xe3\nMode: read-only\nNode count: 56\n");
        assertThat(answer("stat", readOnly)).contains("\nREAD-ONLY mode; serving only read-only clients\nClients:\n");
    }

    @Test
    void isroIsAlwaysAllowedWhereReadersMayBeServedWithoutAQuorum() {
        assertThat(words(List.of()).refusal("isro")).isNotNull();
        ServerConfig config = ServerConfig.builder()
                .dataDir(dir)
                .fourLetterWords(List.of())
                .sessionRules(new SessionRules(false, false, true))
                .build();
        assertThat(new FourLetterWords(config).refusal("isro")).isNull();
    }

    @Test
    void confOfAStandaloneServerAndOfAMember() throws Exception {
        Files.createDirectories(dir.resolve("version-2"));
        Files.write(dir.resolve("version-2/log.1"), new byte[478]);
        ServerConfig alone =
                ServerConfig.builder().dataDir(dir).tickMillis(2000).build();
        String common = "clientPort=22181\nsecureClientPort=-1\ndataDir=" + dir
                + "/version-2\ndataDirSize=478\ndataLogDir="
                + dir + "/version-2\ndataLogSize=478\ntickTime=2000\nmaxClientCnxns=60\nminSessionTimeout=4000\n"
                + "maxSessionTimeout=40000\nclientPortListenBacklog=-1\n";

        assertThat(new FourLetterWords(alone).answer("conf", leading(), null, caller()))
                .isEqualTo(common + "serverId=0\n");

        List<MemberConfig> members =
                List.of(MemberConfig.participant(1, "a", 1, 2), MemberConfig.participant(2, "b", 3, 4));
        ServerConfig member = ServerConfig.builder()
                .dataDir(dir)
                .tickMillis(2000)
                .ensemble(new ServerId(2), members)
                .build();
        assertThat(new FourLetterWords(member).answer("conf", leading(), null, caller()))
                .isEqualTo(
                        common + "serverId=2\ninitLimit=10\nsyncLimit=5\nelectionAlg=3\nelectionPort=4\nquorumPort=3\n"
                                + "peerType=0\nmembership: \n" + MEMBERSHIP);
    }

    @Test
    void confTellsTheRoleAndPortsThatAReconfigurationGaveTheServer() {
        ServerConfig atStart = ServerConfig.builder()
                .dataDir(dir)
                .ensemble(new ServerId(1), List.of(MemberConfig.participant(1, "a", 1, 2)))
                .build();
        String agreed = "server.1=a:5:6:observer\nserver.2=b:3:4:participant\nversion=100000005";
        assertThat(new FourLetterWords(atStart).answer("conf", leading(agreed), null, caller()))
                .endsWith("electionPort=6\nquorumPort=5\npeerType=1\nmembership: \n" + agreed);
    }

    @Test
    void whitelistIsSrvrAndWhatIsNamedOrAll() {
        FourLetterWords byDefault = words(List.of());
        assertThat(byDefault.refusal("srvr")).isNull();
        assertThat(byDefault.refusal("ruok")).isEqualTo("ruok is not executed because it is not in the whitelist.\n");
        assertThat(words(List.of("ruok")).refusal("ruok")).isNull();
        assertThat(words(List.of("*")).refusal("wchp")).isNull();
    }

    private FourLetterWords words(List<String> allowed) {
        return new FourLetterWords(
                ServerConfig.builder().dataDir(dir).fourLetterWords(allowed).build());
    }

    private String answer(String word, StatusSnapshot status) {
        return words(List.of("*")).answer(word, status, null, caller());
    }

    private static StatusSnapshot leading() {
        return leading(MEMBERSHIP);
    }

    private static StatusSnapshot leading(String membership) {
        ClientStats clients = new ClientStats(0, 1, 390, 483, 0, 2.685712, 86, ThrottleFigures.NONE);
        StatusSnapshot.ProposalSizes proposals = new StatusSnapshot.ProposalSizes(48, 36, 92);
        return new StatusSnapshot(
                null, true, false, "leader", new Zxid(0x1000000e3L), 56, clients, 8, proposals, membership);
    }

    private static WordCaller caller() {
        return new WordCaller() {
            @Override
            public CallerAccess access() {
                return CallerAccess.unrestricted(ServerConfig.builder()
                        .dataDir(Path.of("data"))
                        .clientAddress("127.0.0.1", 0)
                        .build());
            }

            @Override
            public CompletableFuture<String> measureLoad() {
                throw new UnsupportedOperationException();
            }

            @Override
            public SocketAddress remoteAddress() {
                throw new UnsupportedOperationException();
            }

            @Override
            public void respondEncoded(Bytes text) {
                throw new UnsupportedOperationException();
            }

            @Override
            public int connectionCount() {
                return connections().size();
            }

            @Override
            public List<ConnectionStatus> connections() {
                return List.of(
                        new ConnectionStatus("/127.0.0.1:59430", false, 2, 2, TALKING, false),
                        new ConnectionStatus("/127.0.0.1:59431", true, 0, 0, null, false));
            }

            @Override
            public int clientPort() {
                return 22181;
            }

            @Override
            public int secureClientPort() {
                return -1;
            }
        };
    }
}
