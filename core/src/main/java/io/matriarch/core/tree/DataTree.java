package io.matriarch.core.tree;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.table.LongTable;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnHeader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state: the znodes, the open sessions, and the zxid of the last applied transaction. The same transactions produce the same
 * tree on every server. Apart from transactions, only {@link #setConfig} changes the tree.
 *
 * <p>Source: CLIENT-9, DISK-7 to DISK-9. Paths are absolute. Both "/" and "" name the root.
 */
public final class DataTree {
    /** The root, {@code /zookeeper} and its two children. */
    private static final int RESERVED_ZNODES = 4;

    static final String ZOOKEEPER = "/zookeeper";
    static final String QUOTA = "/zookeeper/quota";

    /** The znode from which clients read the ensemble configuration. */
    public static final String CONFIG = "/zookeeper/config";

    /** The number of changes from which a transaction can cause a slow step. */
    private static final int LARGE_CHANGES = 1000;

    final AclTable acls = new AclTable();
    final LongTable<Integer> sessions = new LongTable<>();

    private final Znode root = Znode.root();
    private final PathIndex index = new PathIndex();
    private final NodeDigest digests = new NodeDigest();
    private final Ephemerals ephemerals = new Ephemerals();
    private final ListingSizes listingSizes = new ListingSizes();
    private final ZnodeSet containers = new ZnodeSet();
    private final ZnodeSet ttlNodes = new ZnodeSet();
    private final TreeSize size = new TreeSize();
    private final List<TreeView> views = new ArrayList<>();
    private final List<FrozenTree> snapshots = new ArrayList<>();
    private final TxnApplier applier = new TxnApplier(this);
    private final Quotas quotas = new Quotas(this);
    private final SequenceCounters sequences = new SequenceCounters();
    private final DigestCheck digestCheck = new DigestCheck();
    private final DigestLog digestLog = new DigestLog();

    private Zxid lastApplied = Zxid.ZERO;
    /**
     * The highest czxid in the snapshot that this tree was loaded from. In a fuzzy or restored snapshot it can exceed the snapshot's zxid.
     */
    private Zxid newestLoaded = Zxid.ZERO;

    private long digest;
    private long dataBytes;
    long ttlNodesCreated;
    private long ttlNodesDeleted;
    private Consumer<byte[]> releaseListener = array -> {};
    private @Nullable TxnHeader lastLarge;

    /** Null after its znode has changed. */
    private @Nullable IsolationPolicy isolation;

    /** Creates an empty tree at zxid 0 that contains only the reserved znodes (DISK-8). */
    public DataTree() {
        this(true);
    }

    private DataTree(boolean withReserved) {
        digest = digests.of(root, "");
        dataBytes = "/".length();
        size.countObjects(root, 1);
        if (withReserved) {
            addMissingReserved();
        }
    }

    // --- changing ------------------------------------------------------------------------------------------------

    /**
     * Applies a transaction (DISK-7), notifies {@code listener}, and then advances {@link #lastApplied}. It is safe to apply a transaction
     * again, or to a snapshot that already contains its effects.
     */
    public TxnResult apply(Txn txn, TreeListener listener) {
        int sizeBefore = index.size();
        TxnResult result = applier.apply(txn, listener);
        if (Math.max(sizeBefore - index.size(), result.parts().size()) >= LARGE_CHANGES) {
            lastLarge = txn.header();
        }
        Zxid zxid = txn.header().zxid();
        if (zxid.isAfter(lastApplied)) {
            lastApplied = zxid;
            digestCheck.applied(zxid, digest, txn.digest());
            if (!digestCheck.isFuzzyAt(zxid)) {
                digestLog.applied(zxid, digest);
            }
        }
        return result;
    }

    /** Advances {@link #lastApplied} without a transaction. The tree must contain everything committed up to {@code zxid}. */
    public void advanceTo(Zxid zxid) {
        digestCheck.caughtUp();
        if (zxid.isAfter(lastApplied)) {
            lastApplied = zxid;
        }
    }

    /** Marks a tree loaded from a backup as the state at {@code zxid}, regardless of the zxids in its znodes. */
    public void restoredAt(Zxid zxid) {
        newestLoaded = newest();
        lastApplied = zxid;
        exactFrom(zxid);
    }

    /**
     * Writes the ensemble configuration to {@link #CONFIG} without a transaction (DISK-8). The change is local to this server, fires no
     * watch and does not affect the digest.
     *
     * @param version the configuration version, a zxid
     */
    public void setConfig(String text, long version, long wallMillis) {
        addMissingReserved();
        Znode node = find(CONFIG);
        beforeChange(node, CONFIG);
        putData(node, Bytes.utf8(text));
        ZnodeDetails own = node.mutableDetails();
        own.version = -1;
        own.mzxid = version;
        own.mtime = wallMillis;
        afterChange(node, CONFIG);
    }

    // --- reading -------------------------------------------------------------------------------------------------

    /** The zxid of the last transaction applied, or of the snapshot the tree was loaded from. */
    public Zxid lastApplied() {
        return lastApplied;
    }

    /** The last applied transaction that changed a thousand znodes or more, or null if there was none. */
    public @Nullable TxnHeader lastLargeTransaction() {
        return lastLarge;
    }

    /** Returns an upper bound on the czxid of all znodes. */
    public Zxid newest() {
        return newestLoaded.isAfter(lastApplied) ? newestLoaded : lastApplied;
    }

    /** Returns the znode at this path, or null if there is none. The path may be invalid. */
    public @Nullable Znode find(String path) {
        return find(path, path.length());
    }

    /** Returns the znode at this path, or else its nearest ancestor that exists. Takes time linear in the length of the path. */
    public Znode nearest(String path) {
        return index.nearest(root, path);
    }

    /** The znode whose path is the first {@code end} characters of {@code path}. */
    @Nullable
    Znode find(String path, int end) {
        if (end == 0 || (end == 1 && path.charAt(0) == '/')) {
            return root;
        }
        return index.find(path, end);
    }

    /** Returns the number of znodes, including the root and the reserved ones. ZooKeeper counts the root twice and reports one more. */
    public int nodeCount() {
        return index.size() + 1;
    }

    /** Whether there is no session and no znode outside {@code /zookeeper}. */
    public boolean isEmpty() {
        return sessionCount() == 0 && root.childCount() <= 1;
    }

    /** Whether the znodes hold nothing but what those of a new database do. Sessions may exist. */
    public boolean isBare() {
        return nodeCount() == RESERVED_ZNODES && root.version() == 0 && root.aversion() == 0;
    }

    /** Whether a top-level znode was ever created, even if it has been deleted since. */
    public boolean hasEverHadZnodes() {
        return root.pzxid() != 0;
    }

    /** Whether this tree has persistent top-level znodes, and {@code other} has none of them. Two states of one history rarely differ so much. */
    public boolean isUnrelatedTo(DataTree other) {
        boolean hasAny = false;
        for (String name : root.childNames()) {
            String path = "/" + name;
            Znode thisNode = find(path);
            if (thisNode != null && thisNode.owner() == 0 && !path.equals(ZOOKEEPER)) {
                Znode otherNode = other.find(path);
                if (otherNode != null && otherNode.czxid == thisNode.czxid && otherNode.ctime == thisNode.ctime) {
                    return false;
                }
                hasAny = true;
            }
        }
        return hasAny;
    }

    /** Whether {@code other} cannot be a later state: it has none of the persistent top-level znodes, and has deleted fewer. */
    public boolean cannotLeadTo(DataTree other) {
        if (!isUnrelatedTo(other) || RestoredTree.marker(other).isAfter(lastApplied())) {
            return false;
        }
        long persistent = root.childNames().stream()
                .map(name -> find("/" + name))
                .filter(node -> node != null && node.owner() == 0)
                .count();
        // Both counts include /zookeeper, which is not among the created children.
        return other.root.createdChildren() - other.root.childCount() + 1 < persistent - 1;
    }

    public int ephemeralCount() {
        return ephemerals.count();
    }

    /** The number of a session's ephemeral znodes. Takes constant time. */
    public int ephemeralCount(long sessionId) {
        return ephemerals.count(sessionId);
    }

    /** The largest number of ephemeral znodes that one session owns. Visits the owners, not their znodes. */
    public int maxEphemeralCount() {
        return ephemerals.maxCount();
    }

    /** Returns the number of TTL znodes that transactions have created since this tree was loaded. */
    public long ttlNodesCreated() {
        return ttlNodesCreated;
    }

    /** Returns the number of TTL znodes that transactions have deleted since this tree was loaded. */
    public long ttlNodesDeleted() {
        return ttlNodesDeleted;
    }

    /** The size of the names of a znode's children in a response. Takes constant time. */
    public long childNamesBytes(Znode parent) {
        return listingSizes.of(parent);
    }

    /** Returns the znodes with a large list of children, in no particular order. Every list of 32 KB or more is included. */
    public Stream<Znode> largeParents() {
        return listingSizes.large();
    }

    /** The size of the paths of a session's ephemeral znodes in a response. Takes constant time. */
    public long ephemeralPathsBytes(long sessionId) {
        return ephemerals.pathsBytes(sessionId);
    }

    /** Sets the listener that receives the array behind {@link Znode#data} when the tree drops it. */
    public void setReleaseListener(Consumer<byte[]> listener) {
        releaseListener = listener;
    }

    public int sessionCount() {
        return sessions.size();
    }

    /** Returns the total length of all paths and data, as reported by {@code zk_approximate_data_size}. */
    public long approximateDataBytes() {
        return dataBytes;
    }

    /** The {@link HeapEstimate} of all znodes and ACLs, which is the same on every server. It does not include sessions. */
    public long heapBytes() {
        return size.standardBytes() + acls.heapBytes();
    }

    /** Like {@link #heapBytes()}, for a JVM with the given layout. */
    public long heapBytes(HeapLayout layout) {
        return heapBytes() + extraHeapBytes(layout);
    }

    /** The difference that the layout makes to {@link #heapBytes()}. It can be negative. */
    public long extraHeapBytes(HeapLayout layout) {
        return size.extraBytes(layout) + (layout.hasCompressedReferences() ? 0 : acls.heapBytes() / 5);
    }

    /** About the part of {@link #heapBytes()} that the ephemeral znodes of a session use. */
    public long ephemeralHeapBytes(long sessionId) {
        return ephemerals.heapBytes(sessionId);
    }

    /** The number of znodes with this ACL; Long.MAX_VALUE for the open ACL, which takes no memory. */
    public long aclUses(List<Acl> acl) {
        return acls.uses(acl);
    }

    /** Returns a live summary of what the ACLs deny to an anonymous client. */
    public AclRestrictions aclRestrictions() {
        return acls.restrictions;
    }

    /** The sum of all znodes' digests modulo 2^64 (DISK-9). */
    public long digest() {
        return digest;
    }

    /** The share of {@code node}, whose path is {@code path}, in {@link #digest()}. */
    public long digestOf(Znode node, String path) {
        return node.cachedDigest() != 0 ? node.cachedDigest() : digests.of(node, path);
    }

    /** Returns the first transaction whose digest differed from this tree's since the last match, or null if there is none (DISK-R17). */
    public @Nullable Zxid digestMismatch() {
        DigestCheck.Mismatch first = digestCheck.first();
        return first == null ? null : first.zxid();
    }

    /** Returns the live results of comparing this tree with the digests in its transactions. */
    public DigestCheck digestCheck() {
        return digestCheck;
    }

    /** Returns the number of transactions after which the digest differed from the leader's. */
    public long digestMismatches() {
        return digestCheck.mismatches();
    }

    /** Returns the digests recorded at zxids that all servers share. */
    public DigestLog digestLog() {
        return digestLog;
    }

    /**
     * Declares that the possibly fuzzy snapshot contained no change after {@code zxid}. Digests are compared from the next transaction on.
     */
    public void exactFrom(Zxid zxid) {
        digestCheck.exactFrom(zxid);
    }

    /** Returns the quota limits and usage. */
    public Quotas quotas() {
        return quotas;
    }

    /** Returns the stored isolation policy, whether or not this server applies it. It is the same object until its znode changes. */
    public IsolationPolicy isolation() {
        if (isolation == null) {
            Znode node = find(IsolationPolicy.PATH);
            isolation = node == null ? IsolationPolicy.EMPTY : IsolationPolicy.parse(node.data());
        }
        return isolation;
    }

    /** Returns the sequence counters that have reached a high value. */
    public SequenceCounters sequences() {
        return sequences;
    }

    public boolean hasSession(long sessionId) {
        return sessions.containsKey(sessionId);
    }

    /** Returns a view of the session timeouts in milliseconds by session id, in creation order. */
    public Map<Long, Integer> sessions() {
        return Collections.unmodifiableMap(sessions);
    }

    /** The paths of the session's ephemeral znodes, oldest first. */
    public List<String> ephemerals(long sessionId) {
        return paths(ephemerals.of(sessionId));
    }

    /** Returns a copy of the ids of the sessions that own ephemeral znodes. */
    public List<Long> ephemeralOwners() {
        return ephemerals.owners();
    }

    /** Returns the sessions that own znodes but are not open. A new leader must propose closing them (ZAB-R24). */
    public List<Long> unknownOwners() {
        List<Long> unknown = new ArrayList<>();
        for (Long owner : ephemerals.owners()) {
            if (!sessions.containsKey(owner)) {
                unknown.add(owner);
            }
        }
        return unknown;
    }

    /** Whether the tree has container or TTL znodes, which ZooKeeper 3.4 would mistake for ephemeral znodes. */
    public boolean hasNodesAbove34() {
        return !containers.nodes().isEmpty() || !ttlNodes.nodes().isEmpty();
    }

    /** Returns the containers that once had children and are now empty. The leader may propose their deletion (CLIENT-9.5). */
    public Stream<String> emptyContainers() {
        return containers.nodes().stream()
                .filter(node -> node.childCount() == 0 && node.createdChildren() > 0)
                .map(Znode::path);
    }

    /** Returns the containers that never had children and were last modified before {@code wallMillis}. */
    public Stream<String> unusedContainers(long wallMillis) {
        return containers.nodes().stream()
                .filter(node -> node.createdChildren() == 0 && node.mtime() < wallMillis)
                .map(Znode::path);
    }

    /** Returns the childless TTL znodes that have expired at {@code wallMillis} (CLIENT-9.5). */
    public Stream<String> expiredTtlNodes(long wallMillis) {
        return ttlNodes.nodes().stream()
                .filter(node -> node.childCount() == 0 && wallMillis - node.mtime() > NodeOwner.ttlMillis(node.owner()))
                .map(Znode::path);
    }

    /**
     * Throws if a znode refers to an ACL that is in neither the snapshot nor a later transaction (DISK-R12). Call it after the log has been
     * replayed.
     */
    public void requireResolvedAcls() {
        if (acls.unresolved() > 0) {
            throw new MalformedException(
                    acls.unresolved() + " znodes refer to ACLs that are in neither the snapshot nor the log");
        }
    }

    // --- snapshots -----------------------------------------------------------------------------------------------

    /**
     * Returns a point-in-time view that can be read incrementally while transactions are applied. The cost is proportional to the number of
     * sessions and ACLs, not znodes. The caller must close the view.
     */
    public FrozenTree freeze() {
        FrozenTree snapshot = new FrozenTree(this, root);
        snapshots.add(snapshot);
        return snapshot;
    }

    void closed(FrozenTree snapshot) {
        snapshots.remove(snapshot);
    }

    /** The heap that the tree has given up, but that open snapshots still use. They share that data, so the largest amount counts. */
    public long unreleasedBytes() {
        long bytes = 0;
        for (int i = 0; i < snapshots.size(); i++) {
            bytes = Math.max(bytes, snapshots.get(i).unreleasedBytes());
        }
        return bytes;
    }

    /** Opens a point-in-time view of the znodes, in constant time. The caller must close it. */
    public TreeView view() {
        TreeView view = new TreeView(this);
        views.add(view);
        return view;
    }

    void closed(TreeView view) {
        views.remove(view);
    }

    /** Whether an open view still contains the deleted {@code node}. */
    boolean isShown(Znode node) {
        for (TreeView view : views) {
            if (view.showsDeleted(node)) {
                return true;
            }
        }
        return false;
    }

    /** Builds a tree from the pieces of a snapshot. */
    public static final class Loader {
        private final TreeLoader loader = new TreeLoader(new DataTree(false));

        /**
         * Adds the next piece.
         *
         * @throws MalformedException with the problem and the path; the loader cannot be used afterward
         */
        public void accept(SnapshotPiece piece) {
            loader.accept(piece);
        }

        /** The heap use of the znodes that are loaded so far. */
        public long heapBytes() {
            return loader.heapBytes();
        }

        /**
         * Returns the tree at zxid {@code label}. Later transactions are applied next. The snapshot's trailer, or a later call to {@link
         * DataTree#exactFrom}, determines the zxid from which digests are compared.
         *
         * @throws MalformedException if pieces are missing
         */
        public DataTree finish(Zxid label) {
            return loader.finish(label);
        }
    }

    void loaded(Zxid label, SnapshotPiece.End end, Zxid newestCzxid) {
        addMissingReserved();
        quotas.loaded();
        lastApplied = label;
        newestLoaded = newestCzxid;
        digestCheck.loaded(label, end);
    }

    // --- for the applier and the loader --------------------------------------------------------------------------

    /** Must be called before any field of a znode changes. Call {@link #afterChange} afterward. */
    void beforeChange(Znode node, String path) {
        digest -= digestOf(node, path);
        size.countObjects(node, -1);
        saveInViews(node);
        forgetIfPolicy(path);
    }

    private void forgetIfPolicy(String path) {
        if (path.equals(IsolationPolicy.PATH)) {
            isolation = null;
        }
    }

    private void saveInViews(Znode node) {
        for (int i = 0; i < views.size(); i++) {
            views.get(i).save(node);
        }
    }

    void afterChange(Znode node, String path) {
        long own = digests.of(node, path);
        digest += own;
        if (node.ephemeralOwner() != 0) {
            node.mutableDetails().digest = (int) own;
        }
        size.countObjects(node, 1);
    }

    void putData(Znode node, @Nullable Bytes data) {
        dataBytes -= node.dataLength();
        long bytesBefore = HeapEstimate.ofObjects(node);
        releaseListener.accept(node.content);
        node.content = ZnodeContent.withData(node.content, data);
        if (node.ephemeralOwner() != 0) {
            ephemerals.resized(node, HeapEstimate.ofObjects(node) - bytesBefore);
        }
        dataBytes += node.dataLength();
    }

    void putAcl(Znode node, List<Acl> acl) {
        AclTable.Entry before = node.aclEntry();
        node.putAcl(acls.use(acl));
        releaseAcl(before);
    }

    private void releaseAcl(AclTable.Entry entry) {
        if (acls.release(entry)) {
            for (int i = 0; i < views.size(); i++) {
                views.get(i).aclRemoved(entry);
            }
        }
    }

    /** Adds a fully initialized znode to the tree. The caller updates the parent's cversion and pzxid. */
    void attach(Znode node, String path) {
        index.add(node, path);
        link(node, path);
    }

    /** Adds already linked znodes to the path index. */
    void index(LoadedZnodes loaded) {
        Znode twice = index.addAll(loaded);
        if (twice != null) {
            throw new MalformedException("snapshot has znode " + twice.path() + " twice");
        }
    }

    /** Like {@link #attach}, but does not add the znode to the path index. */
    void link(Znode node, String path) {
        saveInViews(node.parent);
        size.countObjects(node.parent, -1);
        node.parent.linkChild(node);
        size.countObjects(node.parent, 1);
        node.parent.mutableDetails().childCount++;
        listingSizes.added(node.parent, node);
        dataBytes += path.length() + node.dataLength();
        size.countPath(node, path, 1);
        afterChange(node, path);
        forgetIfPolicy(path);
        for (int i = 0; i < views.size(); i++) {
            views.get(i).created(node);
        }
        register(node);
    }

    /** Removes a childless znode from the tree, which may discard its data. The caller updates the parent's pzxid. */
    void detach(Znode node, String path) {
        beforeChange(node, path);
        unregister(node);
        dataBytes -= path.length() + node.dataLength();
        size.countPath(node, path, -1);
        index.remove(node, path);
        releaseAcl(node.aclEntry());
        saveInViews(node.parent);
        releaseListener.accept(node.content);
        listingSizes.removing(node.parent, node);
        node.parent.mutableDetails().childCount--;
        boolean isShown = false;
        for (int i = 0; i < views.size(); i++) {
            isShown |= views.get(i).keepsDeleted(node);
        }
        if (isShown) {
            node.mutableDetails().childCount = ZnodeDetails.DELETED;
        } else {
            node.parent.unlinkChild(node);
        }
    }

    /** Returns a copy of the session's ephemeral znodes, oldest first. */
    public List<Znode> ephemeralNodes(long sessionId) {
        return ephemerals.of(sessionId);
    }

    /** Returns the ephemeral znodes of a session that ends. The caller must detach all of them. */
    List<Znode> releaseEphemerals(long sessionId) {
        return ephemerals.removeAll(sessionId);
    }

    void putRoot(Znode like) {
        digest -= digests.of(root, "");
        size.countObjects(root, -1);
        size.countObjects(like, 1);
        root.become(like);
        sequences.update(root);
        dataBytes += root.dataLength();
        digest += digests.of(root, "");
    }

    private void register(Znode node) {
        sequences.update(node);
        long owner = node.owner();
        if (owner == 0) {
            return;
        }
        if (owner == NodeOwner.CONTAINER) {
            containers.add(node);
        } else if (NodeOwner.isTtl(owner)) {
            ttlNodes.add(node);
        } else {
            ephemerals.add(node);
        }
    }

    private void unregister(Znode node) {
        sequences.remove(node);
        long owner = node.owner();
        if (owner == 0) {
            return;
        }
        if (owner == NodeOwner.CONTAINER) {
            containers.remove(node);
        } else if (NodeOwner.isTtl(owner)) {
            ttlNodes.remove(node);
            ttlNodesDeleted++;
        } else {
            ephemerals.remove(node);
        }
    }

    private void addMissingReserved() {
        addReserved(ZOOKEEPER, Acl.OPEN, 0);
        addReserved(CONFIG, Acl.READ, -1);
        addReserved(QUOTA, Acl.OPEN, 0);
    }

    private void addReserved(String path, List<Acl> acl, int aversion) {
        if (find(path) != null) {
            return;
        }
        Znode parent = find(path, Math.max(path.lastIndexOf('/'), 0));
        byte[] content = ZnodeContent.of(path, path.lastIndexOf('/') + 1, Bytes.EMPTY);
        Znode node = new Znode(parent, content, acls.use(acl), 0, 0);
        if (aversion != 0) {
            node.mutableDetails().aversion = aversion;
        }
        attach(node, path);
    }

    private static List<String> paths(Collection<Znode> nodes) {
        List<String> paths = new ArrayList<>(nodes.size());
        for (Znode node : nodes) {
            paths.add(node.path());
        }
        return paths;
    }
}
