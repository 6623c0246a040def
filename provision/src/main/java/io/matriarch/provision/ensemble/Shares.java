package io.matriarch.provision.ensemble;

import io.matriarch.admin.member.OperationException;
import io.matriarch.provision.directory.App.Share;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.StatsTrack;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the share of each subtree in a ZooKeeper quota. A subtree without limits has a quota too, because servers then count its usage.
 *
 * <p>The share's revision is the data of the quota's parent znode, so a restore takes both back together.
 */
final class Shares {
    private final ZooKeeper client;
    private final Subtrees subtrees;

    /** @param revision null if {@code setquota} has created the quota */
    private record Quota(
            StatsTrack limits, int version, @Nullable Long revision) {
        Share share() {
            return new Share(
                    limits.getCountHardLimit(), limits.getByteHardLimit(), Objects.requireNonNullElse(revision, 0L));
        }
    }

    Shares(ZooKeeper client, Subtrees subtrees) {
        this.client = client;
        this.subtrees = subtrees;
    }

    /** Applies {@code recorded} if the ensemble has no quota or an older one. Returns the share to record. */
    Share align(String path, Share recorded) throws KeeperException, InterruptedException {
        Quota live = read(client, path);
        if (live != null && (live.revision() == null || live.revision() >= recorded.revision())) {
            return live.share();
        } else if (live != null || nestedWith(path) == null) {
            write(path, live, recorded);
        }
        return recorded;
    }

    /** Returns the limits that the ensemble has, or {@code recorded} if it has no quota. */
    static Share live(ZooKeeper client, String path, Share recorded) throws KeeperException, InterruptedException {
        Quota live = read(client, path);
        return live == null ? recorded : live.share();
    }

    /** Changes the limits that are not null. */
    void change(String path, Share recorded, @Nullable Long maxZnodes, @Nullable Long maxBytes)
            throws KeeperException, OperationException, InterruptedException {
        Share before = align(path, recorded);
        Quota live = read(client, path);
        if (live == null) {
            throw new OperationException(path + " cannot have limits, because " + nestedWith(path)
                    + " has a quota, and quotas cannot be nested. Remove that one with delquota in the shell.");
        }
        write(
                path,
                live,
                new Share(
                        Objects.requireNonNullElse(maxZnodes, live.limits().getCountHardLimit()),
                        Objects.requireNonNullElse(maxBytes, live.limits().getByteHardLimit()),
                        Math.max(System.currentTimeMillis(), before.revision() + 1)));
    }

    /** Returns null if the subtree has no quota. */
    static @Nullable SubtreeUsage usage(ZooKeeper client, String path) throws KeeperException, InterruptedException {
        try {
            StatsTrack usage = new StatsTrack(text(client, Quotas.statPath(path), new Stat()));
            return new SubtreeUsage(usage.getCount(), usage.getBytes());
        } catch (KeeperException.NoNodeException e) {
            return null;
        }
    }

    private static @Nullable Quota read(ZooKeeper client, String path) throws KeeperException, InterruptedException {
        try {
            Stat stat = new Stat();
            StatsTrack limits = new StatsTrack(text(client, Quotas.limitPath(path), stat));
            String revision = text(client, Quotas.quotaPath(path), new Stat());
            return new Quota(limits, stat.getVersion(), revision.matches("\\d{1,18}") ? Long.valueOf(revision) : null);
        } catch (KeeperException.NoNodeException e) {
            return null;
        }
    }

    private static String text(ZooKeeper client, String path, Stat stat) throws KeeperException, InterruptedException {
        byte[] data = client.getData(path, false, stat);
        return data == null ? "" : new String(data, StandardCharsets.UTF_8);
    }

    /** Keeps the soft limits of {@code live}. */
    private void write(String path, @Nullable Quota live, Share share) throws KeeperException, InterruptedException {
        StatsTrack limits = live == null ? new StatsTrack("count=-1,bytes=-1") : live.limits();
        limits.setCountHardLimit(share.maxZnodes());
        limits.setByteHardLimit(share.maxBytes());
        Op revision = Op.setData(
                Quotas.quotaPath(path), Long.toString(share.revision()).getBytes(StandardCharsets.UTF_8), -1);
        if (live != null) {
            client.multi(List.of(revision, Op.setData(Quotas.limitPath(path), limits.getStatsBytes(), live.version())));
            return;
        }
        subtrees.createParents(Quotas.limitPath(path));
        if (client.exists(Quotas.statPath(path), false) != null) {
            client.delete(Quotas.statPath(path), -1);
        }
        // A server counts the subtree when the second znode is created.
        client.multi(List.of(
                revision,
                create(Quotas.limitPath(path), limits),
                create(Quotas.statPath(path), new StatsTrack("count=0,bytes=0"))));
    }

    private Op create(String path, StatsTrack content) {
        return Op.create(path, content.getStatsBytes(), subtrees.readable(), CreateMode.PERSISTENT);
    }

    /** Returns a path above or below {@code path} that has a quota, or null. */
    private @Nullable String nestedWith(String path) throws KeeperException, InterruptedException {
        for (int slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1)) {
            if (client.exists(Quotas.limitPath(path.substring(0, slash)), false) != null) {
                return path.substring(0, slash);
            }
        }
        if (client.exists(Quotas.quotaPath(path), false) == null) {
            return null;
        }
        String suffix = "/" + Quotas.limitNode;
        return ZKUtil.listSubTreeBFS(client, Quotas.quotaPath(path)).stream()
                .filter(below -> below.endsWith(suffix))
                .map(below -> Quotas.trimQuotaPath(below.substring(0, below.length() - suffix.length())))
                .findFirst()
                .orElse(null);
    }
}
