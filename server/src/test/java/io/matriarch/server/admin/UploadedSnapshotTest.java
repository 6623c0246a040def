package io.matriarch.server.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.database.DatabaseLoader;
import io.matriarch.core.port.Effect;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.StorageLane;
import io.matriarch.storage.StorageOptions;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UploadedSnapshotTest {
    private static final Zxid CREATED = Zxid.of(1, 1);
    private static final Zxid MODIFIED = Zxid.of(40, 1);
    private static final int DATA_BYTES = 100_000;

    @TempDir
    Path dir;

    /** A snapshot without a digest trailer, with one znode. */
    private Path upload(long aclId) throws IOException {
        return upload(aclId, Map.of());
    }

    private Path upload(long aclId, Map<Long, List<Acl>> acls) throws IOException {
        NodeRecord root = new NodeRecord("", Bytes.EMPTY, NodeRecord.OPEN_ACL_ID, 0, 0, 0, 0, 0, 0, 0, 0, 0);
        Bytes data = Bytes.wrap(new byte[DATA_BYTES]);
        NodeRecord node = new NodeRecord("/a", data, aclId, CREATED.value(), MODIFIED.value(), 0, 0, 1, 0, 0, 0, 0);
        StorageLane lane =
                StorageLane.open(new RealFileSystem(), StorageOptions.in(dir.toString()), new DatabaseLoader());
        for (SnapshotPiece piece : List.of(
                new SnapshotPiece.Tables(Map.of(), acls),
                new SnapshotPiece.Nodes(List.of(root, node)),
                SnapshotPiece.End.BARE)) {
            lane.writeSnapshot(new Effect.WriteSnapshot(1, CREATED, piece));
        }
        lane.finishSnapshot(new Effect.FinishSnapshot(1, CREATED));
        lane.close();
        return Files.move(dir.resolve("version-2/snapshot.100000001"), dir.resolve("incoming.restore.tmp"));
    }

    @Test
    void findsTheHighestZxidWithoutATrailer() throws IOException {
        Path file = upload(NodeRecord.OPEN_ACL_ID);
        assertThat(UploadedSnapshot.load(file, 2 * DATA_BYTES, 2 * DATA_BYTES)
                        .tree()
                        .newest())
                .isEqualTo(MODIFIED);
        assertThat(file).doesNotExist();
    }

    @Test
    void rejectsATreeAboveTheHeapLimit() throws IOException {
        Path file = upload(NodeRecord.OPEN_ACL_ID);
        assertThatThrownBy(() -> UploadedSnapshot.load(file, 0, DATA_BYTES))
                .isInstanceOf(UploadedSnapshot.TooLargeException.class);
        assertThat(file).doesNotExist();
    }

    @Test
    void rejectsAnUndefinedAcl() throws IOException {
        Path file = upload(7);
        assertThatThrownBy(() -> UploadedSnapshot.load(file, Long.MAX_VALUE, Long.MAX_VALUE))
                .isInstanceOf(MalformedException.class);
    }

    @Test
    void keepsATreeOnDiskThatDoesNotFitNextToTheCurrentOne() throws IOException {
        UploadedSnapshot.Backup backup = UploadedSnapshot.load(upload(NodeRecord.OPEN_ACL_ID), 0, 2 * DATA_BYTES);
        SpooledZnodes rest = Objects.requireNonNull(backup.rest());

        assertThat(backup.tree().isBare()).isTrue();
        assertThat(backup.tree().newest()).isEqualTo(MODIFIED);
        assertThat(Objects.requireNonNull(rest.read(0)).nodes())
                .extracting(NodeRecord::path)
                .containsExactly("/a");
        backup.close();
        assertThat(rest.read(0)).isNull();
    }

    @Test
    void aclsOfATreeOnDiskMustFitIntoTheBuffers() throws IOException {
        Map<Long, List<Acl>> acls = new LinkedHashMap<>();
        for (long id = 1; id <= 30; id++) {
            acls.put(id, List.of(new Acl(1, new Id("digest", id + "x".repeat(100_000)))));
        }
        Path file = upload(30, acls);
        Path copy = Files.copy(file, dir.resolve("copy.tmp"));

        assertThatThrownBy(() -> UploadedSnapshot.load(copy, 500_000, 10_000_000))
                .isInstanceOf(UploadedSnapshot.TooLargeException.class)
                .hasMessageContaining("--data-dir");
        try (SpooledZnodes rest =
                UploadedSnapshot.load(file, 1_000_000, 10_000_000).rest()) {
            Map<Long, List<Acl>> taken = new LinkedHashMap<>();
            for (var piece = rest.takeAcls(); piece != null; piece = rest.takeAcls()) {
                taken.putAll(piece.acls());
            }
            assertThat(taken).hasSize(rest.aclCount());
            assertThat(taken.get(rest.read(0).nodes().get(0).aclId())).isEqualTo(acls.get(30L));
        }
    }

    @Test
    void znodesOnDiskAreCheckedLikeLoadedOnes() throws IOException {
        for (NodeRecord invalid :
                List.of(node("/ab", -1, 0), node("/a/b", -1, 0), node("/ephemeral/b", -1, 0), node("/b", 7, 0))) {
            try (SpooledZnodes rest = new SpooledZnodes(dir.resolve("spool"))) {
                rest.take(new SnapshotPiece.Nodes(
                        List.of(node("", -1, 0), node("/ab", -1, 0), node("/ephemeral", -1, 5))));
                assertThatThrownBy(() -> {
                            rest.take(new SnapshotPiece.Nodes(List.of(invalid)));
                            rest.finish();
                        })
                        .as(invalid.path())
                        .isInstanceOf(MalformedException.class);
            }
        }
    }

    private static NodeRecord node(String path, long aclId, long owner) {
        return new NodeRecord(path, Bytes.EMPTY, aclId, 0, 0, 0, 0, 0, 0, 0, owner, 0);
    }
}
