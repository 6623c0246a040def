package io.matriarch.provision.ensemble;

import io.matriarch.backup.archive.Archive;
import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.isolation.IsolationRule;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.core.tree.Znode;
import io.matriarch.provision.directory.CompanyCertificates;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.Inventory;
import io.matriarch.provision.directory.PrivateFiles;
import io.matriarch.storage.NewDataDirectory;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Id;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.SetDataTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnBody;
import io.matriarch.wire.txn.TxnHeader;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooDefs;

/**
 * Puts the directory's revocations, private subtrees, grants and roles into a database before any server starts from it. A running server
 * would admit revoked clients until it has received them.
 */
final class StartingPolicy {
    private static final int PIECE_BYTES = 1 << 18;

    private final EnsembleDirectory directory;

    StartingPolicy(EnsembleDirectory directory) {
        this.directory = directory;
    }

    /** Returns whether the directory has rules that a database could lack. */
    boolean hasRules() throws IOException {
        return !directory.inventory().apps().isEmpty() || !recordedRules().isEmpty();
    }

    private List<IsolationRule> recordedRules() throws IOException {
        // After deploy --pull, the applications have newer rules than the last policy.
        return Stream.concat(
                        directory.inventory().apps().stream().flatMap(app -> app.parsedRules().stream()),
                        directory.lastPolicy().rules().stream())
                .toList();
    }

    /** Writes a database that has nothing but the policy. */
    void writeEmpty(Path dataDirectory) throws IOException {
        DataTree tree = new DataTree();
        tree.advanceTo(Zxid.of(1, 0));
        addTo(tree);
        // Only the ID of a recovered ensemble is even.
        write(tree, new EnsembleId(new SecureRandom().nextLong() | 1), dataDirectory);
    }

    /** Updates the single snapshot that a restore has written. An interruption can leave no database. */
    void addToRestored(Path dataDirectory) throws IOException {
        if (!hasRules()) {
            return;
        }
        Archive restored = Archive.open(dataDirectory);
        EnsembleId ensemble = restored.ensemble();
        DataTree tree = restored.load(
                Objects.requireNonNull(restored.snapshots().getFirst().zxid()));
        if (addTo(tree)) {
            PrivateFiles.deleteTree(dataDirectory.resolve("version-2"));
            write(tree, ensemble, dataDirectory);
        }
    }

    /** Returns whether the tree has changed. */
    private boolean addTo(DataTree tree) throws IOException {
        Inventory inventory = directory.inventory();
        Znode node = tree.find(IsolationPolicy.PATH);
        Bytes data = node == null ? null : Objects.requireNonNullElse(node.data(), Bytes.EMPTY);
        PolicyDraft draft = new PolicyDraft(
                data == null ? null : data.asUtf8(),
                inventory.blueprint().tls(),
                inventory.blueprint().companyCa() ? new CompanyCertificates(directory).namesBySubject() : null);
        draft.protect(recordedRules(), inventory.policyRevision());
        draft.restore(inventory.apps(), inventory.policyRevision());
        long nowMillis = System.currentTimeMillis();
        Bytes text = Bytes.utf8(draft.text(draft.revision(nowMillis)));
        if (text.equals(data)) {
            return false;
        }
        var admin = directory.adminIdentity();
        List<Acl> adminOnly = List.of(new Acl(ZooDefs.Perms.ALL, new Id(admin.getScheme(), admin.getId())));
        TxnBody body = node == null
                ? new CreateTxn(IsolationPolicy.PATH, text, adminOnly, false, CreateTxn.INCREMENT)
                : new SetDataTxn(IsolationPolicy.PATH, text, node.version() + 1);
        int type = node == null ? OpCode.CREATE : OpCode.SET_DATA;
        tree.apply(new Txn(new TxnHeader(0, 0, tree.lastApplied(), nowMillis, type), body, null), TreeListener.NONE);
        return true;
    }

    private static void write(DataTree tree, EnsembleId ensemble, Path dataDirectory) throws IOException {
        RealFileSystem files = new RealFileSystem();
        String versioned = dataDirectory.resolve("version-2").toString();
        files.createDirectories(versioned);
        files.restrictToOwner(versioned);
        try (FrozenTree view = tree.freeze()) {
            NewDataDirectory.write(
                    files,
                    dataDirectory.toString(),
                    view.zxid(),
                    ensemble,
                    () -> Objects.requireNonNull(view.next(PIECE_BYTES)));
        }
        for (String name : files.list(versioned)) {
            files.restrictToOwner(Path.of(versioned, name).toString());
        }
    }
}
