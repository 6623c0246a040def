package io.matriarch.core.tree;

import io.matriarch.core.table.LongTable;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.txn.Txn;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The database: znodes, the sessions that are open, and the zxid of the last transaction applied. The same transactions
 * make the same tree on every server; nothing else changes it, but for {@link #setConfig}.
 *
 * <p>Source: CLIENT-9, DISK-7 to DISK-9. Paths are full; "/" and "" both name the root.
 */
public final class DataTree {
    static final String ZOOKEEPER = "/zookeeper";
    static final String QUOTA = "/zookeeper/quota";

    /** Where clients read the membership. */
    public static final String CONFIG = "/zookeeper/config";

    final AclTable acls = new AclTable();
    final LongTable<Integer> sessions = new LongTable<>();

    private final Znode root = Znode.root();
    private final PathIndex index = new PathIndex();
    private final NodeDigest digests = new NodeDigest();
    private final Ephemerals ephemerals = new Ephemerals();
    private final Set<Znode> containers = new LinkedHashSet<>();
    private final Set<Znode> ttlNodes = new LinkedHashSet<>();
    private final List<FrozenTree> frozen = new ArrayList<>();
    private final TxnApplier applier = new TxnApplier(this);
    private final Quotas quotas = new Quotas(this);
    private final DigestCheck digestCheck = new DigestCheck();
    private final DigestLog digestLog = new DigestLog();

    private Zxid lastApplied = Zxid.ZERO;
    /** Of the znodes of the snapshot that this tree was loaded from; one that is fuzzy or restored has some above its label. */
    private Zxid newestLoaded = Zxid.ZERO;

    private long digest;
    private long dataBytes;
    private long znodeHeapBytes;

    /** The empty database: the reserved znodes of DISK-8 and nothing else, at zxid 0. */
    public DataTree() {
        this(true);
    }

    private DataTree(boolean withReserved) {
        digest = digests.of(root, "");
        dataBytes = "/".length();
        znodeHeapBytes = HeapEstimate.ofZnode("", root);
        if (withReserved) {
            addMissingReserved();
        }
    }

    // --- changing ------------------------------------------------------------------------------------------------

    /**
     * Does what DISK-7 says, tells {@code listener} of it, and moves {@link #lastApplied} afterwards. Applying a
     * transaction again, or onto a snapshot that already holds its effects, does no harm.
     */
    public TxnResult apply(Txn txn, TreeListener listener) {
        TxnResult result = applier.apply(txn, listener);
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

    /** The tree is known to hold all that was committed up to {@code zxid}, though no transaction may carry it. */
    public void advanceTo(Zxid zxid) {
        if (zxid.isAfter(lastApplied)) {
            lastApplied = zxid;
        }
    }

    /** This tree, which was loaded from a backup, counts as the state at {@code zxid}, whatever its znodes say. */
    public void restoredAt(Zxid zxid) {
        newestLoaded = newest();
        lastApplied = zxid;
        exactFrom(zxid);
    }

    /**
     * Writes the membership into {@link #CONFIG} without a transaction (DISK-8): on this server only, seen by no
     * watch and by no digest.
     *
     * @param version of the configuration, a zxid
     */
    public void setConfig(String text, long version, long wallMillis) {
        addMissingReserved();
        Znode node = find(CONFIG);
        beforeChange(node, CONFIG);
        putData(node, Bytes.utf8(text));
        Details own = node.own();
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

    /** No znode was created by a later transaction. */
    public Zxid newest() {
        return newestLoaded.isAfter(lastApplied) ? newestLoaded : lastApplied;
    }

    /** The znode with this path, which need not be a valid one; null if there is none. */
    public @Nullable Znode find(String path) {
        return find(path, path.length());
    }

    /** The znode whose path is the first {@code end} characters of {@code path}. */
    @Nullable
    Znode find(String path, int end) {
        if (end == 0 || (end == 1 && path.charAt(0) == '/')) {
            return root;
        }
        return index.find(path, end);
    }

    /** Znodes, the root and the reserved ones included; Apache reports one more, having the root twice. */
    public int nodeCount() {
        return index.size() + 1;
    }

    /** Whether there is no session and no znode outside {@code /zookeeper}. */
    public boolean isEmpty() {
        return sessionCount() == 0 && root.childCount() <= 1;
    }

    /** Whether this tree has persistent top-level znodes, and {@code other} has none of them. Two states of one history rarely differ so much. */
    public boolean isUnrelatedTo(DataTree other) {
        boolean hasAny = false;
        for (String name : root.childNames()) {
            String path = "/" + name;
            Znode ours = find(path);
            if (ours != null && ours.owner() == 0 && !path.equals(ZOOKEEPER)) {
                Znode theirs = other.find(path);
                if (theirs != null && theirs.czxid == ours.czxid && theirs.ctime == ours.ctime) {
                    return false;
                }
                hasAny = true;
            }
        }
        return hasAny;
    }

    public int ephemeralCount() {
        return ephemerals.count();
    }

    public int sessionCount() {
        return sessions.size();
    }

    /** Characters of all paths and bytes of all data, as {@code zk_approximate_data_size} counts. */
    public long approximateDataBytes() {
        return dataBytes;
    }

    /** The {@link HeapEstimate} of all znodes and ACLs. Sessions have a limit of their own. */
    public long heapBytes() {
        return znodeHeapBytes + acls.heapBytes();
    }

    /** The number of znodes with this ACL; Long.MAX_VALUE for the open ACL, which takes no memory. */
    public long aclUses(List<Acl> acl) {
        return acls.uses(acl);
    }

    /** The sum of all znodes' digests modulo 2^64 (DISK-9). */
    public long digest() {
        return digest;
    }

    /**
     * The first transaction after which this tree's digest was not the one that the leader had given; null if all were
     * equal. Then this tree is not the one it should be (DISK-R17).
     */
    public @Nullable Zxid digestMismatch() {
        return digestCheck.mismatch();
    }

    /** This tree's own digest after the transaction {@link #digestMismatch}. */
    public long digestAtMismatch() {
        return digestCheck.digestAtMismatch();
    }

    /** Clears {@link #digestMismatch}. Mismatches up to {@code zxid} are only counted from now on. */
    public void ignoreDigestsThrough(Zxid zxid) {
        digestCheck.ignoreThrough(zxid);
    }

    /** After how many transactions the digest was not the one that the leader had given. */
    public long digestMismatches() {
        return digestCheck.mismatches();
    }

    /** Digests at some zxids that every server has in common. */
    public DigestLog digestLog() {
        return digestLog;
    }

    /**
     * Nothing above {@code zxid} is in this tree, which was loaded from a snapshot that may have been written while
     * transactions went on: from the next one on, digests are compared.
     */
    public void exactFrom(Zxid zxid) {
        digestCheck.exactFrom(zxid);
    }

    /** How much there is below the znodes that have a quota. */
    public Quotas quotas() {
        return quotas;
    }

    public boolean hasSession(long sessionId) {
        return sessions.containsKey(sessionId);
    }

    /** Timeouts in milliseconds by session id, in the order of creation; a view. */
    public Map<Long, Integer> sessions() {
        return Collections.unmodifiableMap(sessions);
    }

    /** The paths of the session's ephemeral znodes, oldest first. */
    public List<String> ephemerals(long sessionId) {
        return paths(ephemerals.of(sessionId));
    }

    /** The sessions that own ephemeral znodes, each once; a copy. */
    public List<Long> ephemeralOwners() {
        return ephemerals.owners();
    }

    /** Sessions that own znodes but are not open: their closing must be proposed by a new leader (ZAB-R24). */
    public List<Long> unknownOwners() {
        List<Long> unknown = new ArrayList<>();
        for (Long owner : ephemerals.owners()) {
            if (!sessions.containsKey(owner)) {
                unknown.add(owner);
            }
        }
        return unknown;
    }

    /** Whether there are containers or znodes with a time to live, which servers of ZooKeeper 3.4 take for ephemeral ones. */
    public boolean hasNodesAbove34() {
        return !containers.isEmpty() || !ttlNodes.isEmpty();
    }

    /** Container znodes that had children once and have none now (CLIENT-9.5): their deletion may be proposed. */
    public List<String> emptyContainers() {
        return containers.stream()
                .filter(node -> node.childCount() == 0 && node.createdChildren() > 0)
                .map(Znode::path)
                .toList();
    }

    /** Container znodes that never had children and were made, or given data, before {@code wallMillis}. */
    public List<String> unusedContainers(long wallMillis) {
        return containers.stream()
                .filter(node -> node.createdChildren() == 0 && node.mtime() < wallMillis)
                .map(Znode::path)
                .toList();
    }

    /** Childless znodes whose time to live has passed at {@code wallMillis} (CLIENT-9.5). */
    public List<String> expiredTtlNodes(long wallMillis) {
        List<String> expired = new ArrayList<>();
        for (Znode node : ttlNodes) {
            if (node.childCount() == 0 && wallMillis - node.mtime() > NodeOwner.ttlMillis(node.owner())) {
                expired.add(node.path());
            }
        }
        return expired;
    }

    /** All znodes below {@code node}; takes time in proportion. */
    public int descendantCount(Znode node) {
        int count = 0;
        Znode at = node;
        while (true) {
            if (at.firstChild() != null) {
                at = at.firstChild();
            } else {
                while (at != node && at.next == null) {
                    at = at.parent;
                }
                if (at == node) {
                    return count;
                }
                at = at.next;
            }
            count += at.isDeleted() ? 0 : 1;
        }
    }

    /**
     * Refuses a tree in which some znode's access list was in no snapshot and in no transaction since (DISK-R12). Call
     * it when the log has been replayed.
     */
    public void requireResolvedAcls() {
        if (acls.unresolved() > 0) {
            throw new MalformedException(
                    acls.unresolved() + " znodes refer to ACLs that are in neither the snapshot nor the log");
        }
    }

    // --- snapshots -----------------------------------------------------------------------------------------------

    /**
     * A view of the tree as it is now, to be read piece by piece while transactions go on being applied. Takes time in
     * proportion to sessions and access lists, not to znodes. Close it.
     */
    public FrozenTree freeze() {
        FrozenTree view = new FrozenTree(this, root);
        frozen.add(view);
        return view;
    }

    void thaw(FrozenTree view) {
        frozen.remove(view);
    }

    /** Whether an open view shows {@code node}, which was deleted. */
    boolean isShown(Znode node) {
        for (FrozenTree view : frozen) {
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
         * Takes the next piece.
         *
         * @throws MalformedException saying what is wrong and at which path; the loader is of no use afterwards
         */
        public void accept(SnapshotPiece piece) {
            loader.accept(piece);
        }

        /**
         * The tree, labelled {@code label}: the transactions after it are to be applied next. From which of them on their
         * digests count, the snapshot's end tells, or later {@link DataTree#exactFrom}.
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

    /** Call before any field of a znode changes; {@link #afterChange} afterwards. */
    void beforeChange(Znode node, String path) {
        digest -= digests.of(node, path);
        for (int i = 0; i < frozen.size(); i++) {
            frozen.get(i).save(node);
        }
    }

    void afterChange(Znode node, String path) {
        digest += digests.of(node, path);
    }

    void putData(Znode node, @Nullable Bytes data) {
        dataBytes -= node.dataLength();
        znodeHeapBytes -= HeapEstimate.ofContent(Content.nameAndDataBytes(node.content));
        node.content = Content.withData(node.content, data);
        znodeHeapBytes += HeapEstimate.ofContent(Content.nameAndDataBytes(node.content));
        dataBytes += node.dataLength();
    }

    void putAcl(Znode node, List<Acl> acl) {
        AclTable.Entry before = node.aclEntry();
        node.putAcl(acls.use(acl));
        acls.release(before);
    }

    /** Puts a finished znode into the tree; the parent's counters are the caller's. */
    void attach(Znode node, String path) {
        index.add(node, path);
        link(node, path);
    }

    /** Lets the znodes be found, each of which was linked. */
    void index(LoadedZnodes loaded) {
        Znode twice = index.addAll(loaded);
        if (twice != null) {
            throw new MalformedException("snapshot has znode " + twice.path() + " twice");
        }
    }

    /** The same without letting the znode be found. */
    void link(Znode node, String path) {
        node.parent.linkChild(node);
        node.parent.own().childCount++;
        dataBytes += path.length() + node.dataLength();
        znodeHeapBytes += HeapEstimate.ofZnode(path, node);
        digest += digests.of(node, path);
        for (int i = 0; i < frozen.size(); i++) {
            frozen.get(i).born(node);
        }
        register(node);
    }

    /** Takes a childless znode out of the tree; the parent's counters are the caller's. */
    void detach(Znode node, String path) {
        beforeChange(node, path);
        unregister(node);
        dataBytes -= path.length() + node.dataLength();
        znodeHeapBytes -= HeapEstimate.ofZnode(path, node);
        index.remove(node, path);
        acls.release(node.aclEntry());
        node.parent.own().childCount--;
        boolean isShown = false;
        for (int i = 0; i < frozen.size(); i++) {
            isShown |= frozen.get(i).keepsDeleted(node);
        }
        if (isShown) {
            node.own().isDeleted = true;
        } else {
            node.parent.unlinkChild(node);
        }
    }

    /** The session's ephemeral znodes; a copy. */
    List<Znode> ephemeralNodes(long sessionId) {
        return ephemerals.of(sessionId);
    }

    void putRoot(Znode like) {
        digest -= digests.of(root, "");
        znodeHeapBytes += HeapEstimate.ofZnode("", like) - HeapEstimate.ofZnode("", root);
        root.become(like);
        dataBytes += root.dataLength();
        digest += digests.of(root, "");
    }

    private void register(Znode node) {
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
        long owner = node.owner();
        if (owner == 0) {
            return;
        }
        if (owner == NodeOwner.CONTAINER) {
            containers.remove(node);
        } else if (NodeOwner.isTtl(owner)) {
            ttlNodes.remove(node);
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
        byte[] content = Content.of(path, path.lastIndexOf('/') + 1, Bytes.EMPTY);
        Znode node = new Znode(parent, content, acls.use(acl), 0, 0);
        if (aversion != 0) {
            node.own().aversion = aversion;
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
