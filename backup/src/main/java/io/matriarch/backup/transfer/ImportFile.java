package io.matriarch.backup.transfer;

import io.matriarch.admin.connection.BufferLimit;
import io.matriarch.admin.znode.RequestSize;
import io.matriarch.admin.znode.ZnodeCommandException;
import io.matriarch.backup.subtree.MaskedAcls;
import io.matriarch.backup.subtree.Privacy;
import io.matriarch.backup.subtree.SavedZnode;
import io.matriarch.backup.subtree.SourceZnode;
import io.matriarch.backup.subtree.SparseTree;
import io.matriarch.backup.subtree.SubtreeException;
import io.matriarch.backup.subtree.SubtreeReader;
import io.matriarch.backup.subtree.ZnodePaths;
import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.wire.ZnodePath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.jspecify.annotations.Nullable;

/** A validated subtree file, moved to the target path. */
final class ImportFile {
    /**
     * The end of a sequential name. The file has no counters, so the padding with zeros distinguishes it from a timestamp or an ID. After
     * a further digit, as in 20270108221700, one zero is not enough.
     */
    private static final Pattern SEQUENTIAL = Pattern.compile("(?:\\D0\\d{9}|0{5}\\d{5})$");

    /** More than the fixed fields of a request, or of an ACL entry. */
    private static final int FIELD_BYTES = 64;

    private final int maxRequestBytes;
    private final String root;
    private final String target;
    private final @Nullable Privacy privacy;
    private final @Nullable List<ACL> replacementAcl;
    private final SparseTree tree = new SparseTree();

    /** One znode, without its data, for each combination of ACL and mode. The znodes share its ACL. */
    private final Map<List<Object>, SavedZnode> samples = new HashMap<>();

    private final Map<Shared, Shared> distinct = new HashMap<>();

    /** The part of the content that many znodes have in common. */
    private record Shared(DataSpool spool, List<ACL> acl, CreateMode mode, long ttlMillis) {}

    /** The content of one znode, whose data is in the spool. */
    private record Spooled(Shared shared, long offset, int length) implements SparseTree.Content {
        static final int NO_DATA = -1;

        @Override
        public byte @Nullable [] data() throws IOException {
            return length == NO_DATA ? null : shared.spool.read(offset, length);
        }

        @Override
        public int dataBytes() {
            return Math.max(0, length);
        }

        @Override
        public List<ACL> acl() {
            return shared.acl;
        }

        @Override
        public CreateMode mode() {
            return shared.mode;
        }

        @Override
        public long ttlMillis() {
            return shared.ttlMillis;
        }

        @Override
        public long czxid() {
            return 0;
        }
    }

    /**
     * Reads and validates the whole file.
     *
     * @param target replaces the file's root; null to keep it
     * @param replacementAcl replaces every ACL; null to keep them
     */
    ImportFile(
            Path file, @Nullable String target, @Nullable List<ACL> replacementAcl, BufferLimit limit, DataSpool spool)
            throws IOException, ZnodeCommandException {
        this.replacementAcl = replacementAcl;
        this.maxRequestBytes = BufferLimit.requestBytes(limit.settings());
        try (SubtreeReader reader = SubtreeReader.open(file)) {
            this.root = reader.root();
            this.privacy = reader.privacy();
            this.target = target == null ? root : target;
            for (SavedZnode saved = reader.next(); saved != null; saved = reader.next()) {
                SavedZnode znode = moved(saved);
                validate(reader, saved.path(), znode, limit);
                add(znode, spool);
            }
        }
    }

    private void validate(SubtreeReader reader, String pathInFile, SavedZnode znode, BufferLimit limit)
            throws IOException, ZnodeCommandException {
        String path = znode.path();
        SparseTree.Node known = tree.find(path);
        if (known != null && known.role() == SourceZnode.Role.RESTORED) {
            throw reader.invalidZnode(pathInFile + " appears twice; remove one");
        } else if (known != null
                && known.children().stream().anyMatch(child -> child.role() == SourceZnode.Role.RESTORED)) {
            throw reader.invalidZnode(pathInFile + " comes after its children; move it before them");
        } else if (MaskedAcls.isMasked(znode.acl())) {
            throw reader.invalidZnode(
                    "the ACL of " + pathInFile + " has a masked password hash, which nobody can match;"
                            + " export it as a user with the ADMIN permission, or replace the ACLs with -a");
        }
        if (upperBoundBytes(znode) > maxRequestBytes) {
            // Data that is too large for a create is written separately.
            RequestSize.check(limit, path, new CreateTTLRequest(path, null, znode.acl(), 0, 0));
            RequestSize.check(limit, path, new SetDataRequest(path, znode.data(), 0));
        }
    }

    /** Bounds the size of any request for the znode, without the cost of serializing it. A character needs at most three bytes. */
    private static long upperBoundBytes(SavedZnode znode) {
        byte[] data = znode.data();
        long bytes = FIELD_BYTES + 3L * znode.path().length() + (data == null ? 0 : data.length);
        for (ACL entry : znode.acl()) {
            Id id = entry.getId();
            bytes += FIELD_BYTES
                    + 3L * (id.getScheme().length() + String.valueOf(id.getId()).length());
        }
        return bytes;
    }

    private void add(SavedZnode znode, DataSpool spool) throws IOException {
        String path = znode.path();
        SavedZnode sample = samples.computeIfAbsent(
                List.of(znode.acl(), znode.mode()),
                kind -> new SavedZnode(path, null, znode.acl(), znode.mode(), znode.ttlMillis()));
        Shared shared = distinct.computeIfAbsent(
                new Shared(spool, sample.acl(), znode.mode(), znode.ttlMillis()), Function.identity());
        byte[] data = znode.data();
        tree.at(path)
                .set(
                        SourceZnode.Role.RESTORED,
                        data == null
                                ? new Spooled(shared, 0, Spooled.NO_DATA)
                                : new Spooled(shared, spool.add(data), data.length));
        SparseTree.Node parent = tree.at(ZnodePath.parentOrRoot(path));
        if (SEQUENTIAL.matcher(path).find() && parent.role() == SourceZnode.Role.RESTORED) {
            parent.raiseSequence(ZnodePaths.sequenceOf(path) + 1);
        }
    }

    private SavedZnode moved(SavedZnode znode) {
        String below = znode.path().equals(root) ? "" : znode.path().substring(root.equals("/") ? 0 : root.length());
        String path = target.equals("/") && !below.isEmpty() ? below : target + below;
        return new SavedZnode(
                path,
                znode.data(),
                replacementAcl == null ? znode.acl() : replacementAcl,
                znode.mode(),
                znode.ttlMillis());
    }

    /** Refuses a target that is less private than the file's source, unless the user has chosen the ACL. */
    void requirePrivacy(LivePolicy live) throws SubtreeException {
        if (replacementAcl != null) {
            return;
        }
        String remedy = "Export and import it as an administrator, into the same private subtree. Or choose its readers"
                + " with -a, such as -a auth::cdrwa for yourself.";
        if (privacy != null && live.policy() == null) {
            privacy.requireOrigin(live.origin(), remedy);
        }
        // A file of format 1 does not say, so the present policy stands in.
        Objects.requireNonNullElse(privacy, new Privacy(live.absolute(root), IsolationPolicy.EMPTY))
                .requireKeptAt(live.absolute(target), live.policy(), remedy);
    }

    String target() {
        return target;
    }

    SparseTree tree() {
        return tree;
    }

    /** Returns one znode, without its data, for each combination of ACL and mode. */
    List<SavedZnode> samples() {
        return List.copyOf(samples.values());
    }
}
