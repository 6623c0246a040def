package io.matriarch.bench.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotDecoder;
import io.matriarch.wire.disk.SnapshotFormat;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.Adler32;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class JoinCommandTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(ints = {1, 1001, 1002, 2500})
    void generatedSnapshot_hasExactlyTheRequestedZnodes(int znodes) throws IOException {
        GeneratedSnapshot.write(directory.resolve("generated"), znodes, 1000).installIn(directory);

        String name = "snapshot." + Long.toHexString((1L << 32) + znodes);
        byte[] file = Files.readAllBytes(directory.resolve("version-2").resolve(name));
        SnapshotDecoder decoder = new SnapshotDecoder(SnapshotDecoder.Source.FILE, 1024);
        decoder.feed(Bytes.wrap(file).slice(SnapshotFormat.HEADER_BYTES, file.length));
        List<NodeRecord> nodes = new ArrayList<>();
        for (SnapshotPiece piece = decoder.next(); piece != null; piece = decoder.next()) {
            nodes.addAll(piece instanceof SnapshotPiece.Nodes some ? some.nodes() : List.of());
        }
        assertThat(nodes).hasSize(znodes + 1);
        assertThat(nodes.stream().mapToInt(NodeRecord::cversion).sum()).isEqualTo(znodes);
        Adler32 checksum = new Adler32();
        checksum.update(file, 0, file.length - SnapshotFormat.SEAL_BYTES);
        assertThat(SnapshotFormat.decodeSeal(decoder.rest())).isEqualTo(checksum.getValue());
    }

    @ParameterizedTest
    @CsvSource({
        "--znodes, 0",
        "--megabytes, 0",
        "--size, 1000001",
        "--rate, 150",
        "--rounds, 0",
        "--heap, 1",
        "--flavor, etcd"
    })
    void invalidOption_isRejectedWithItsValue(String option, String value) {
        StringWriter err = new StringWriter();
        CommandLine command = new CommandLine(new JoinCommand()).setErr(new PrintWriter(err));
        assertThat(command.execute(option, value)).isEqualTo(2);
        assertThat(err.toString()).contains("'" + value + "' for " + option);
    }
}
