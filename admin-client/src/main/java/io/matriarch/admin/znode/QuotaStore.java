package io.matriarch.admin.znode;

import io.matriarch.admin.znode.ZnodeCommandException.Kind;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.KeeperException.NodeExistsException;
import org.apache.zookeeper.StatsTrack;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/** Reads and changes the quota of one znode. Clients store limits under /zookeeper/quota, and servers track usage there (CLIENT-14). */
public final class QuotaStore {
    private static final String QUOTAS = "/zookeeper/quota";
    private static final String LIMITS = "/zookeeper_limits";
    private static final String USAGE = "/zookeeper_stats";

    private final ZooKeeper zooKeeper;
    private final String path;

    /** A quota and its usage, whose count is 0 if the server does not track it. */
    public record Quota(StatsTrack limits, StatsTrack usage) {}

    public QuotaStore(ZooKeeper zooKeeper, String path) {
        this.zooKeeper = zooKeeper;
        this.path = path;
    }

    /** Returns the quota, and fails if there is none. */
    public Quota get() throws ZnodeCommandException, KeeperException, InterruptedException {
        return new Quota(existingLimits(), usage());
    }

    /** Applies {@code change} to the current limits, and creates the quota if there is none. */
    public Quota set(Consumer<StatsTrack> change) throws ZnodeCommandException, KeeperException, InterruptedException {
        requireAllowed();
        StatsTrack limits = limits(path).orElseGet(QuotaStore::unlimited);
        change.accept(limits);
        createWithParents(QUOTAS + path);
        // Create the limits znode first. It enables tracking, and the server counts usage when the stats znode is
        // created.
        store(QUOTAS + path + LIMITS, limits, true);
        store(QUOTAS + path + USAGE, nothingCounted(), false);
        return new Quota(limits, usage());
    }

    /** Applies {@code change}, which sets limits to -1. Returns the remaining limits, or deletes the quota if there are none. */
    public Optional<StatsTrack> reduce(Consumer<StatsTrack> change)
            throws ZnodeCommandException, KeeperException, InterruptedException {
        StatsTrack limits = existingLimits();
        change.accept(limits);
        if (LongStream.of(limits.getCount(), limits.getBytes(), limits.getCountHardLimit(), limits.getByteHardLimit())
                .allMatch(value -> value < 0)) {
            remove();
            return Optional.empty();
        }
        zooKeeper.setData(QUOTAS + path + LIMITS, limits.getStatsBytes(), -1);
        return Optional.of(limits);
    }

    private StatsTrack existingLimits() throws ZnodeCommandException, KeeperException, InterruptedException {
        return limits(path)
                .orElseThrow(() -> new ZnodeCommandException(Kind.NO_QUOTA, "quota for " + path + " does not exist."));
    }

    private StatsTrack usage() throws KeeperException, InterruptedException {
        return track(QUOTAS + path + USAGE).orElseGet(QuotaStore::nothingCounted);
    }

    /** Returns the quota limits of the znode {@code at}; empty if it has none. */
    private Optional<StatsTrack> limits(String at) throws KeeperException, InterruptedException {
        return track(QUOTAS + at + LIMITS);
    }

    private Optional<StatsTrack> track(String at) throws KeeperException, InterruptedException {
        try {
            return Optional.of(new StatsTrack(new String(zooKeeper.getData(at, false, null), StandardCharsets.UTF_8)));
        } catch (NoNodeException e) {
            return Optional.empty();
        }
    }

    private void requireAllowed() throws ZnodeCommandException, KeeperException, InterruptedException {
        if (path.equals("/")) {
            throw new ZnodeCommandException(Kind.USAGE, "setquota: cannot set a quota on the root");
        }
        if (path.equals("/zookeeper") || path.startsWith("/zookeeper/")) {
            throw new ZnodeCommandException(
                    Kind.USAGE, "setquota: cannot set a quota on /zookeeper or its descendants");
        }
        if (zooKeeper.exists(path, false) == null) {
            throw new NoNodeException(path);
        }
        for (int slash = path.lastIndexOf('/'); slash > 0; slash = path.lastIndexOf('/', slash - 1)) {
            refuseOther(path.substring(0, slash), "above");
        }
        if (zooKeeper.exists(QUOTAS + path, false) != null) {
            for (String below : ZKUtil.listSubTreeBFS(zooKeeper, QUOTAS + path)) {
                if (below.endsWith(LIMITS) && !below.equals(QUOTAS + path + LIMITS)) {
                    refuseOther(below.substring(QUOTAS.length(), below.length() - LIMITS.length()), "below");
                }
            }
        }
    }

    private void refuseOther(String other, String where)
            throws ZnodeCommandException, KeeperException, InterruptedException {
        if (limits(other).isPresent()) {
            throw new ZnodeCommandException(
                    Kind.QUOTA_NESTED,
                    other + ", " + where + " " + path + ", has a quota, and quotas cannot be nested: remove it"
                            + " with delquota " + other);
        }
    }

    private void createWithParents(String at) throws KeeperException, InterruptedException {
        for (int slash = at.indexOf('/', QUOTAS.length() + 1); slash > 0; slash = at.indexOf('/', slash + 1)) {
            createIfMissing(at.substring(0, slash), null);
        }
        createIfMissing(at, null);
    }

    private boolean createIfMissing(String at, byte @Nullable [] bytes) throws KeeperException, InterruptedException {
        try {
            zooKeeper.create(at, bytes, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            return true;
        } catch (NodeExistsException e) {
            return false;
        }
    }

    private void store(String at, StatsTrack track, boolean replaces) throws KeeperException, InterruptedException {
        boolean isNew = createIfMissing(at, track.getStatsBytes());
        if (!isNew && replaces) {
            zooKeeper.setData(at, track.getStatsBytes(), -1);
        }
    }

    private static StatsTrack unlimited() {
        StatsTrack track = new StatsTrack();
        track.setCount(-1L);
        track.setBytes(-1L);
        return track;
    }

    private static StatsTrack nothingCounted() {
        StatsTrack track = new StatsTrack();
        track.setCount(0L);
        track.setBytes(0L);
        return track;
    }

    /** Deletes the quota znodes and any ancestors that become empty. */
    private void remove() throws KeeperException, InterruptedException {
        for (String at : List.of(QUOTAS + path + LIMITS, QUOTAS + path + USAGE)) {
            try {
                zooKeeper.delete(at, -1);
            } catch (NoNodeException e) {
                // Already deleted.
            }
        }
        String at = QUOTAS + path;
        while (!at.equals(QUOTAS) && zooKeeper.getChildren(at, false).isEmpty()) {
            zooKeeper.delete(at, -1);
            at = at.substring(0, at.lastIndexOf('/'));
        }
    }
}
