package io.matriarch.core.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotDecoder;
import io.matriarch.wire.disk.SnapshotEncoder;
import io.matriarch.wire.disk.SnapshotPiece;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Any name and any data come back as they were given. */
class ZnodeContentTest {
    private static final List<String> NAMES = List.of(
            "",
            "a",
            "n\u00e4me\u00ff",
            "x".repeat(254),
            "x".repeat(255),
            "y".repeat(70_000),
            "\u0100",
            "\u540d\u524d",
            "half a pair \ud83d",
            "\ud83d\ude00".repeat(200));

    private static List<Bytes> data() {
        List<Bytes> data = new ArrayList<>(List.of(Bytes.EMPTY, Bytes.utf8("x"), Bytes.wrap(new byte[1_000], 7, 300)));
        data.add(null);
        return data;
    }

    @Test
    void aNameAndDataComeBack() {
        for (String name : NAMES) {
            for (Bytes data : data()) {
                assertHolds(ZnodeContent.of("/p/" + name, 3, data), name, data);
                for (Bytes later : data()) {
                    assertHolds(ZnodeContent.withData(ZnodeContent.of("/p/" + name, 3, data), later), name, later);
                }
            }
        }
    }

    @Test
    void aDecodedSnapshotRecordIsNotCopiedAgain_ifItsNameIsShortAndNarrow() {
        for (String name : NAMES.subList(0, 8)) {
            for (Bytes data : data()) {
                Bytes decoded = decoded("/p/" + name, data);
                byte[] content = ZnodeContent.adopt("/p/" + name, 3, decoded);

                assertHolds(content, name, data);
                assertHolds(ZnodeContent.adopt("/p/b", 3, decoded), "b", data);
                if (data != null && name.length() < 255 && name.chars().allMatch(c -> c <= 0xff)) {
                    assertThat(content).isSameAs(decoded.array());
                }
            }
        }
    }

    private static Bytes decoded(String path, Bytes data) {
        JuteWriter out = new JuteWriter();
        SnapshotEncoder.encode(new SnapshotPiece.Tables(Map.of(), Map.of()), out);
        for (String each : List.of("", path)) {
            SnapshotEncoder.encodeNodes(List.of(new NodeRecord(each, data, -1, 0, 0, 0, 0, 0, 0, 0, 0, 0)), out);
        }
        SnapshotDecoder decoder = new SnapshotDecoder(SnapshotDecoder.Source.FILE, 1 << 20);
        decoder.feed(out.toBytes());
        decoder.next();
        return ((SnapshotPiece.Nodes) decoder.next()).nodes().get(1).data();
    }

    private static void assertHolds(byte[] content, String name, Bytes data) {
        assertThat(ZnodeContent.name(content)).isEqualTo(name);
        assertThat(ZnodeContent.nameLength(content)).isEqualTo(name.length());
        assertThat(ZnodeContent.data(content)).isEqualTo(data);
        assertThat(ZnodeContent.dataLength(content)).isEqualTo(data == null ? 0 : data.length());
        char[] path = new char[name.length() + 1];
        ZnodeContent.copyName(content, path, 1);
        assertThat(new String(path, 1, name.length())).isEqualTo(name);
    }

    @Test
    void aNameIsFoundInAPathThatHasIt() {
        for (String name : NAMES) {
            byte[] content = ZnodeContent.of(name, 0, Bytes.EMPTY);
            for (String other : NAMES) {
                String path = "/p/" + other;
                assertThat(ZnodeContent.isNameIn(content, path, 3, path.length()))
                        .isEqualTo(name.equals(other));
            }
        }
    }

    @Test
    void aTreeFindsZnodesOfAnyName() {
        DataTree tree = new DataTree();
        long zxid = 0;
        for (String name : NAMES.subList(1, NAMES.size())) {
            Txns.applyAll(tree, Txns.create(++zxid, "/" + name, 1), Txns.create(++zxid, "/" + name + "/" + name, 1));
            Znode child = tree.find("/" + name + "/" + name);
            assertThat(child.path()).isEqualTo("/" + name + "/" + name);
            assertThat(tree.find("/" + name).childNames()).containsExactly(name);
        }
        DataTree loaded = Snapshots.load(Snapshots.pieces(tree.freeze(), 100), tree.lastApplied());
        assertThat(Snapshots.of(loaded)).isEqualTo(Snapshots.of(tree));
        assertThat(loaded.digest()).isEqualTo(tree.digest());
    }
}
