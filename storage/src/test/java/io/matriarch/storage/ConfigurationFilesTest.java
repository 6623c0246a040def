package io.matriarch.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.quorum.Configuration;
import io.matriarch.storage.MemoryFileSystem.Loss;
import io.matriarch.storage.MemoryFileSystem.Stopped;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** SURFACE-2: the files beside zoo.cfg that hold the members. */
class ConfigurationFilesTest {
    private static final String CFG = "/conf/zoo.cfg";
    private static final String STATIC = """
            # ours
            tickTime=2000
            dataDir=/data
            clientPort=2181
            clientPortListenBacklog = 50
            peerType=participant
            server.1=a:1:2
            server.2 = b:1:2
            group.1=1:2
            weight.1=1
            """;
    private static final Configuration FIRST = Configuration.parse(
            "server.2=b:1:2:participant;0.0.0.0:2181\nserver.1=a:1:2:participant;0.0.0.0:2181\nversion=100000000");
    private static final Configuration SECOND = Configuration.parse(
            "server.1=a:1:2:participant;0.0.0.0:2181\nserver.10=c:1:2:observer;0.0.0.0:2181\nversion=10000000a");

    private static void write(MemoryFileSystem files, String path, String text) {
        try (FileSystem.WritableFile file = files.openForWriting(path)) {
            file.truncate(0);
            file.write(0, ByteBuffer.wrap(Bytes.utf8(text).array()));
            file.force();
            files.forceDirectory("/conf");
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static String read(MemoryFileSystem files, String path) throws IOException {
        try (FileSystem.ReadableFile file = files.openForReading(path)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) file.size());
            file.read(0, bytes);
            return Bytes.wrap(bytes.array()).asUtf8();
        }
    }

    private static MemoryFileSystem withStaticFile() {
        MemoryFileSystem files = new MemoryFileSystem();
        write(files, CFG, STATIC);
        return files;
    }

    private static ConfigurationFiles open(MemoryFileSystem files) {
        return new ConfigurationFiles(files, CFG, new ServerId(1));
    }

    @Test
    void anAgreedConfigurationGetsAFileOfItsOwnThatZooCfgNames() throws IOException {
        MemoryFileSystem files = withStaticFile();
        open(files).store(FIRST, FIRST);
        assertThat(read(files, CFG + ".dynamic.100000000"))
                .isEqualTo("server.1=a:1:2:participant;0.0.0.0:2181\nserver.2=b:1:2:participant;0.0.0.0:2181");
        assertThat(read(files, CFG)).isEqualTo("""
                # ours
                tickTime=2000
                dataDir=/data
                clientPortListenBacklog = 50
                dynamicConfigFile=/conf/zoo.cfg.dynamic.100000000
                """);
        assertThat(read(files, CFG + ".bak")).isEqualTo(STATIC);
        assertThat(open(files).readAgreed()).isEqualTo(FIRST);
        assertThat(open(files).readNext()).isNull();
    }

    @Test
    void theClientPortStaysWhereTheMembersLineHasNone() throws IOException {
        MemoryFileSystem files = withStaticFile();
        open(files).store(Configuration.parse("server.1=a:1:2\nserver.2=b:1:2").withVersion(5), FIRST);
        assertThat(read(files, CFG)).contains("clientPort=2181\n");
    }

    /** Without it the server could not start again. */
    @Test
    void aServerThatIsToJoinKeepsItsOwnLineUntilItIsAMember() throws IOException {
        MemoryFileSystem files = new MemoryFileSystem();
        write(files, CFG, "server.1=a:1:2\nserver.2=b:1:2\nserver.10=c:1:2:participant;3\n");
        ConfigurationFiles kept = new ConfigurationFiles(files, CFG, new ServerId(10));
        for (Configuration agreed : List.of(FIRST, FIRST.withVersion(0x100000005L))) {
            kept.store(agreed, agreed);
            assertThat(kept.readAgreed()).isEqualTo(agreed);
            assertThat(read(files, CFG + ".dynamic." + Long.toHexString(agreed.version())))
                    .endsWith("\nserver.10=c:1:2:participant;3");
        }
        kept.store(SECOND, SECOND);
        assertThat(kept.readAgreed()).isEqualTo(SECOND);
        assertThat(read(files, CFG + ".dynamic.10000000a")).containsOnlyOnce("server.10=");
    }

    @Test
    void aServerThatWasTakenOutLosesItsLine() throws IOException {
        MemoryFileSystem files = withStaticFile();
        ConfigurationFiles kept = open(files);
        kept.store(FIRST, FIRST);
        Configuration without =
                Configuration.parse("server.2=b:1:2\nserver.3=c:1:2").withVersion(SECOND.version());
        kept.store(without, without);
        assertThat(kept.readAgreed()).isEqualTo(without);
        assertThat(read(files, CFG + ".dynamic." + Long.toHexString(without.version())))
                .doesNotContain("server.1=");
    }

    @Test
    void aProposedOneIsKeptAsideUntilItIsAgreed() throws IOException {
        MemoryFileSystem files = withStaticFile();
        ConfigurationFiles kept = open(files);
        kept.store(FIRST, FIRST);
        kept.store(FIRST, SECOND);
        assertThat(open(files).readAgreed()).isEqualTo(FIRST);
        assertThat(open(files).readNext()).isEqualTo(SECOND);
        assertThat(read(files, CFG + ".dynamic.next")).isEqualTo(SECOND.text());
        kept.store(SECOND, SECOND);
        assertThat(open(files).readAgreed()).isEqualTo(SECOND);
        assertThat(open(files).readNext()).isNull();
        assertThat(files.list("/conf"))
                .containsExactly("zoo.cfg", "zoo.cfg.bak", "zoo.cfg.dynamic.100000000", "zoo.cfg.dynamic.10000000a");
    }

    @Test
    void aProposedOneThatWasGivenUpIsForgotten() throws IOException {
        MemoryFileSystem files = withStaticFile();
        open(files).store(FIRST, SECOND);
        open(files).store(FIRST, FIRST);
        assertThat(open(files).readNext()).isNull();
    }

    @Test
    void settingsOnContinuedLinesAreTakenWhole() throws IOException {
        MemoryFileSystem files = new MemoryFileSystem();
        write(
                files,
                CFG,
                "server.1=a:\\\n   1:2\n4lw.commands.whitelist=a,\\\n  b\n! server.9=comment \\\nserver.2:b:1:2");
        open(files).store(FIRST, FIRST);
        assertThat(read(files, CFG))
                .isEqualTo("4lw.commands.whitelist=a,\\\n  b\n! server.9=comment \\\n"
                        + "dynamicConfigFile=/conf/zoo.cfg.dynamic.100000000\n");
    }

    @Test
    void aServerThatListenedOnAllAddressesGoesOnToDoSo() throws IOException {
        MemoryFileSystem files = new MemoryFileSystem();
        write(files, CFG, "quorumListenOnAllIPs=false\nserver.1=0.0.0.0:1:2\nserver.2=b:1:2\n");
        open(files).store(FIRST, FIRST);
        assertThat(read(files, CFG))
                .isEqualTo("quorumListenOnAllIPs=true\ndynamicConfigFile=/conf/zoo.cfg.dynamic.100000000\n");

        write(files, CFG, "server.1=a:1:2\nserver.2=0.0.0.0:1:2\n");
        open(files).store(FIRST, FIRST);
        assertThat(read(files, CFG)).isEqualTo("dynamicConfigFile=/conf/zoo.cfg.dynamic.100000000\n");

        write(files, "/conf/members", "server.1=0.0.0.0:1:2\nserver.2=b:1:2\n");
        write(files, CFG, "dynamicConfigFile=/conf/members\n");
        open(files).store(FIRST, FIRST);
        assertThat(read(files, CFG))
                .isEqualTo("quorumListenOnAllIPs=true\ndynamicConfigFile=/conf/zoo.cfg.dynamic.100000000\n");
    }

    @Test
    void aFileInUtf16IsRewrittenAsPlainText() throws IOException {
        MemoryFileSystem files = new MemoryFileSystem();
        String text = "\uFEFF# caf\u00E9 \u4E2D\r\nserver.1=a:1:2\r\nserver.2=b:1:2\r\nsnapCount=7\r\n";
        try (FileSystem.WritableFile file = files.openForWriting(CFG)) {
            file.write(0, ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_16LE)));
        }
        open(files).store(FIRST, FIRST);
        try (FileSystem.ReadableFile file = files.openForReading(CFG)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) file.size());
            file.read(0, bytes);
            assertThat(new String(bytes.array(), StandardCharsets.ISO_8859_1))
                    .isEqualTo("# caf\u00E9 \\u4e2d\nsnapCount=7\n"
                            + "dynamicConfigFile=/conf/zoo.cfg.dynamic.100000000\n");
        }
    }

    @Test
    void aFileForItsOwnerOnlyStaysSoWithItsCopy(@TempDir Path dir) throws IOException {
        Path zooCfg = dir.resolve("zoo.cfg");
        Files.writeString(zooCfg, STATIC);
        Files.setPosixFilePermissions(zooCfg, PosixFilePermissions.fromString("rw-------"));

        new ConfigurationFiles(new RealFileSystem(), zooCfg.toString(), new ServerId(1)).store(FIRST, FIRST);

        for (String name : List.of("zoo.cfg", "zoo.cfg.bak")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(dir.resolve(name))))
                    .as(name)
                    .isEqualTo("rw-------");
        }
        assertThat(Files.readString(zooCfg)).contains("dynamicConfigFile=");
    }

    @Test
    void aFileThatHoldsNoConfigurationIsNamed() {
        MemoryFileSystem files = withStaticFile();
        write(files, CFG + ".dynamic.next", "server.1=nowhere");
        assertThatThrownBy(() -> open(files).readNext())
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("zoo.cfg.dynamic.next");
    }

    @Test
    void aFileThatIsFarTooLongIsNotRead() {
        MemoryFileSystem files = withStaticFile();
        write(files, CFG + ".dynamic.next", "#".repeat((1 << 20) + 1));
        assertThatThrownBy(() -> open(files).readNext()).isInstanceOf(StorageException.class);
    }

    /** What a server would find. */
    private record State(
            @Nullable Configuration agreed, @Nullable Configuration next) {
        static State of(MemoryFileSystem files) {
            return new State(open(files).readAgreed(), open(files).readNext());
        }

        /** The newest that the server remembers; nothing it acknowledged may be newer. */
        long lastSeen() {
            long ofAgreed = agreed == null ? 0 : agreed.version();
            return next == null ? ofAgreed : Math.max(ofAgreed, next.version());
        }
    }

    /** The log waits for these fsyncs, so on a slow disk each of them delays the writes. */
    @Test
    void aReconfigurationAfterARestartTakesSixFsyncs() throws IOException {
        MemoryFileSystem files = withStaticFile();
        open(files).store(FIRST, FIRST);
        AtomicInteger fsyncs = new AtomicInteger();
        FileSystem counting = new ForwardingFileSystem(files) {
            @Override
            public WritableFile openForWriting(String path) throws IOException {
                return new ForwardingFile(super.openForWriting(path)) {
                    @Override
                    public void force() throws IOException {
                        fsyncs.incrementAndGet();
                        super.force();
                    }
                };
            }

            @Override
            public void forceDirectory(String directory) throws IOException {
                fsyncs.incrementAndGet();
                super.forceDirectory(directory);
            }
        };
        ConfigurationFiles restarted = new ConfigurationFiles(counting, CFG, new ServerId(1));

        restarted.store(FIRST, SECOND);
        assertThat(fsyncs).hasValue(2);
        restarted.store(SECOND, SECOND);
        assertThat(fsyncs).hasValue(6);
    }

    @Test
    void anAbandonedProposalDoesNotReturnAfterAPowerLoss() throws IOException {
        for (Loss loss : Loss.values()) {
            MemoryFileSystem files = withStaticFile();
            ConfigurationFiles kept = open(files);
            kept.store(FIRST, SECOND);
            kept.store(FIRST, FIRST);

            assertThat(State.of(files.afterPowerLoss(loss, new Random(1)))).isEqualTo(new State(FIRST, null));
        }
    }

    @Test
    void aCrashAtAnyMomentLeavesWhatWasDurableOrWhatFollowed() throws IOException {
        int crashes = 0;
        for (long stop = 1; ; stop++) {
            for (Loss loss : Loss.values()) {
                MemoryFileSystem files = withStaticFile().stopAt(stop);
                List<Long> acknowledged = new ArrayList<>();
                boolean isStopped = false;
                try {
                    ConfigurationFiles kept = open(files);
                    kept.store(FIRST, FIRST);
                    acknowledged.add(FIRST.version());
                    kept.store(FIRST, SECOND);
                    acknowledged.add(SECOND.version());
                    kept.store(SECOND, SECOND);
                } catch (Stopped stopped) {
                    isStopped = true;
                }
                if (!isStopped) {
                    assertThat(crashes).as("crash points").isGreaterThan(20);
                    return;
                }
                crashes++;
                MemoryFileSystem after = files.afterPowerLoss(loss, new Random(stop));
                State found = State.of(after);
                long last = acknowledged.isEmpty() ? 0 : acknowledged.get(acknowledged.size() - 1);
                assertThat(found.lastSeen()).as("stop %d, %s", stop, loss).isGreaterThanOrEqualTo(last);
                assertThat(read(after, CFG)).contains("dataDir=/data");
                open(after).store(SECOND, SECOND);
                assertThat(State.of(after)).isEqualTo(new State(SECOND, null));
            }
        }
    }

    @Test
    void aHandwrittenDynamicFileIsReadAsZooKeeperReadsIt() {
        MemoryFileSystem files = new MemoryFileSystem();
        write(files, CFG, "dynamicConfigFile=/conf/zoo.dynamic.cfg\n");
        write(files, "/conf/zoo.dynamic.cfg", "server.1=a:1:2\nserver.2=x:1:2\nserver.2 = b:1:2\ngroup.1=1:2:\n");

        assertThat(open(files).readAgreed())
                .isEqualTo(Configuration.parse("server.1=a:1:2\nserver.2=b:1:2\ngroup.1=1:2"));
    }
}
