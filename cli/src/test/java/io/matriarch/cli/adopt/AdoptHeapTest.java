package io.matriarch.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.provision.adopt.HeapLocator;
import io.matriarch.provision.check.ServerHeap;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.SnapshotExport;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.json.JsonMapper;

/** The heap for which the limits are computed, and its effect on the verdict. */
class AdoptHeapTest {
    @TempDir
    private Path root;

    private final StringWriter out = new StringWriter();
    private Path zooCfg;

    @BeforeEach
    void configure() throws IOException {
        zooCfg = Files.writeString(
                root.resolve("zoo.cfg"), "clientPort=2181\ntreeHeapPercent=1\ndataDir=" + root.resolve("data"));
    }

    @ParameterizedTest
    @CsvSource({
        "'', 1000",
        "JVMFLAGS=-Xmx2G, 2048",
        "ZK_SERVER_HEAP=300, 300",
        "JVMFLAGS=-Xmx64m;ZK_SERVER_HEAP=300, 64",
        "JVMFLAGS=-XX:MaxHeapSize=134217728, 128",
        "JVMFLAGS=-Xmx${HEAP}, 1000"
    })
    void heap_comesFromTheInstallation(String lines, long megabytes) throws IOException {
        Files.writeString(root.resolve("java.env"), lines.replace(';', '\n'));
        assertThat(adopt("--json", zooCfg.toString())).isZero();
        assertThat(reportedHeap()).isEqualTo(megabytes << 20);
    }

    @Test
    void container_hasTheHeapOfItsEnvironment() throws IOException {
        Files.createDirectories(root.resolve("log"));
        Path file = Files.writeString(
                root.resolve("zk.env"),
                "ZOO_DATA_DIR=%s/data\nZOO_DATA_LOG_DIR=%s/log\nJVMFLAGS=-Xmx96m".formatted(root, root));
        assertThat(adopt("--json", file.toString())).isZero();
        assertThat(reportedHeap()).isEqualTo(96L << 20);
    }

    @Test
    void check_prefersItsOwnOptions() throws IOException {
        Files.writeString(root.resolve("java.env"), "JVMFLAGS=-Xmx16m");
        long own = Runtime.getRuntime().maxMemory();
        assertThat(HeapLocator.forCheck(zooCfg, root, List.of(), Map.of()))
                .extracting(ServerHeap::bytes, ServerHeap::loadBytes)
                .containsExactly(16L << 20, own);
        assertThat(HeapLocator.forCheck(zooCfg, root, List.of(), Map.of("ZK_SERVER_HEAP", "32"))
                        .bytes())
                .isEqualTo(32L << 20);
        assertThat(HeapLocator.forCheck(zooCfg, root, List.of("-Xmx" + own), Map.of())
                        .bytes())
                .isEqualTo(own);
    }

    @ParameterizedTest
    @CsvSource({"server CONF, 48", "server --check CONF, 16", "server CONF --check, 16", "adopt CONF, 16"})
    void check_usesTheHeapOfARunningMatriarchServer(String command, long megabytes) throws IOException {
        Files.writeString(root.resolve("java.env"), "JVMFLAGS=-Xmx16m");
        String line = "java -Xmx48m -cp matriarch.jar io.matriarch.cli.Start " + command;
        Files.writeString(
                Files.createDirectories(root.resolve("proc/77")).resolve("cmdline"),
                line.replace(' ', '\0').replace("CONF", zooCfg.toString()));
        assertThat(HeapLocator.forCheck(zooCfg, root, List.of(), Map.of()).bytes())
                .isEqualTo(megabytes << 20);
    }

    @Test
    void fullTree_blocksTheMigration_untilALargerHeapIsPlanned() throws IOException {
        Files.writeString(root.resolve("java.env"), "JVMFLAGS=-Xmx16m");
        NodeRecord node = new NodeRecord("", Bytes.wrap(new byte[200_000]), -1, 0, 0, 0, 0, 0, 0, 0, 0, 0);
        Iterator<SnapshotPiece> pieces = List.<SnapshotPiece>of(
                        new SnapshotPiece.Tables(Map.of(), Map.of()),
                        new SnapshotPiece.Nodes(List.of(node)),
                        SnapshotPiece.End.BARE)
                .iterator();
        SnapshotExport.write(
                new RealFileSystem(),
                Files.createDirectories(root.resolve("data/version-2")) + "/snapshot.5",
                new Zxid(5),
                pieces::next);

        assertThat(adopt(zooCfg.toString())).isEqualTo(1);
        assertThat(out.toString()).contains("[tree-size]", "-Xmx64m").doesNotContain("Steps:");
        assertThat(adopt("--heap=64m", zooCfg.toString())).isZero();
        assertThat(out.toString()).contains("JVMFLAGS=-Xmx64m");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "512", "-1g", "1.5g", "999999999999999t"})
    void invalidHeap_isAUsageError(String size) {
        assertThat(adopt("--heap", size, zooCfg.toString())).isEqualTo(2);
        assertThat(out.toString()).contains("'" + size + "'");
    }

    private long reportedHeap() throws IOException {
        return new JsonMapper().readTree(out.toString()).at("/check/heap/bytes").asLong();
    }

    private int adopt(String... arguments) {
        out.getBuffer().setLength(0);
        return new CommandLine(new AdoptCommand(root, null))
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute(arguments);
    }
}
