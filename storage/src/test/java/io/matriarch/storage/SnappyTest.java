package io.matriarch.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.port.Effect;
import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xerial.snappy.Snappy;

/** Snappy snapshots (DISK-5.8). {@link ApacheDirectoryTest} reads those of ZooKeeper. */
class SnappyTest {
    private static final String HEADER = "82534e4150505900" + "00000001" + "00000001";
    private static final NumberedFile FILE =
            new NumberedFile(Histories.DIR, "snapshot.100000005.snappy", Zxid.of(1, 5));

    /** Releases up to 0.3.0 had an encoder of their own. The file has three blocks. */
    private static byte[] released() throws IOException {
        try (InputStream in = SnappyTest.class.getResourceAsStream("/matriarch-0.3.0/" + FILE.name())) {
            return in.readAllBytes();
        }
    }

    private static List<NodeRecord> read(byte[] content) throws IOException {
        MemoryFileSystem files = new MemoryFileSystem();
        files.put(FILE.path(), content);
        List<NodeRecord> nodes = new ArrayList<>();
        SnapshotReader.read(files, FILE, piece -> {
            if (piece instanceof SnapshotPiece.Nodes part) {
                nodes.addAll(part.nodes());
            }
        });
        return nodes;
    }

    @Test
    void snapshotOfAnEarlierRelease_opens() throws IOException {
        Random random = new Random(5);
        List<NodeRecord> written = new ArrayList<>(List.of(Histories.node("", Bytes.EMPTY)));
        for (int i = 0; i < 80; i++) {
            byte[] data = new byte[1000];
            if (i % 20 == 0) {
                random.nextBytes(data);
            }
            written.add(Histories.node("/n" + i, Bytes.wrap(data)));
        }
        assertThat(read(released())).isEqualTo(written);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "", // empty
                "82534e4150505901" + "0000000100000001", // another magic
                "ffffffff07 00 61", // no header, and 2 GB of content
                HEADER + "7fffffff", // a block of 2 GB
                HEADER + "00000000",
                HEADER + "ffffffff",
                HEADER + "00000006 ffffffffff01", // a length beyond 32 bits
                HEADER + "00000007 ffffffff07 00 61", // a small block that claims 2 GB of content
                HEADER + "00000004 03 08 6162", // a truncated literal
                HEADER + "00000008 05 08 616263 06 0400", // a copy from before the start
                HEADER + "00000008 05 08 6162" // a truncated block
            })
    void invalidStream_isMalformed(String hex) {
        assertThatThrownBy(() -> read(HexFormat.of().parseHex(hex.replace(" ", ""))))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("snappy");
    }

    @Test
    void truncatedFile_isMalformed() throws IOException {
        byte[] whole = released();
        for (int length = 0; length < whole.length; length += length < 32 ? 1 : 61) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> read(cut)).as("cut at %d", length).isInstanceOf(MalformedException.class);
        }
    }

    @Test
    void changedByte_isMalformedOrHarmless() throws IOException {
        byte[] whole = released();
        List<NodeRecord> nodes = read(whole);
        int rejected = 0;
        for (int at = 0; at < whole.length; at += at < 32 ? 1 : 61) {
            byte[] changed = whole.clone();
            changed[at] ^= (byte) 0x84;
            try {
                assertThat(read(changed)).as("changed at %d", at).isEqualTo(nodes);
            } catch (MalformedException expected) {
                rejected++;
            }
        }
        assertThat(rejected).isGreaterThan(100);
    }

    @Test
    void diskError_isNotMistakenForDamage() {
        IOException failure = new IOException("Input/output error");
        FileSystem failing = new ForwardingFileSystem(new MemoryFileSystem()) {
            @Override
            public ReadableFile openForReading(String path) {
                return new ReadableFile() {
                    @Override
                    public long size() {
                        return 100;
                    }

                    @Override
                    public int read(long position, ByteBuffer target) throws IOException {
                        throw failure;
                    }

                    @Override
                    public void close() {}
                };
            }
        };
        assertThatThrownBy(() -> SnapshotReader.isIntact(failing, FILE)).isSameAs(failure);
    }

    @Test
    void withoutTheNativeLibrary_snapshotsOpen() throws Exception {
        assertThat(readWithoutNativeLibrary()).isEqualTo("81 znodes");
    }

    @Test
    void unusableLibrary_isNotMistakenForDamage() throws Exception {
        System.setProperty("org.xerial.snappy.purejava", "false");
        try {
            assertThat(readWithoutNativeLibrary()).contains("StorageException", "-Dorg.xerial.snappy.tempdir");
        } finally {
            System.clearProperty("org.xerial.snappy.purejava");
        }
    }

    /** Reads a valid snapshot, and returns the outcome. */
    public static final class ReadsSnappy implements Callable<String> {
        @Override
        public String call() throws IOException {
            try {
                return read(released()).size() + " znodes";
            } catch (StorageException | MalformedException e) {
                return e.toString();
            }
        }
    }

    /** Reads with separate copies of the classes, and with a snappy-java that has no native library for this platform. */
    private static String readWithoutNativeLibrary() throws Exception {
        URL[] classPath = Stream.of(
                        ReadsSnappy.class,
                        StorageLane.class,
                        ForwardingFileSystem.class,
                        Zxid.class,
                        Effect.class,
                        Snappy.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .toArray(URL[]::new);
        try (URLClassLoader loader = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader()) {
            @Override
            public URL findResource(String name) {
                return name.startsWith("org/xerial/snappy/native/") ? null : super.findResource(name);
            }
        }) {
            Object instance = loader.loadClass(ReadsSnappy.class.getName())
                    .getConstructor()
                    .newInstance();
            return (String) ((Callable<?>) instance).call();
        }
    }
}
