package io.matriarch.core.tree;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;

/** Finds evidence that one tree is a later state of another, where zxids alone cannot show that (ZAB-22). */
public final class TreeLineage {
    private TreeLineage() {}

    /**
     * Whether {@code later} visibly includes the newest change of {@code own}. The result is also false if later writes
     * have removed the evidence. Visits every znode of {@code own}.
     */
    public static boolean includes(DataTree later, DataTree own) {
        long newest = 0;
        long newestFound = 0;
        Deque<Znode> remaining = new ArrayDeque<>();
        for (Znode node = own.find("/"); node != null; node = remaining.pollLast()) {
            node.forEachChild(remaining::add);
            String path = node.path();
            if (path.equals(DataTree.CONFIG)) {
                continue; // each server writes this znode itself
            }
            newest = Math.max(newest, Math.max(node.mzxid(), node.pzxid()));
            Znode same = later.find(path);
            if (same != null && same.czxid() == node.czxid() && same.ctime() == node.ctime()) {
                if (same.aversion() < node.aversion()) {
                    return false; // setACL leaves no zxid
                }
                newestFound = Math.max(newestFound, newestCommonChange(node, same));
            }
        }
        return newestFound >= newest;
    }

    private static long newestCommonChange(Znode node, Znode same) {
        boolean hasSameData = same.mzxid() == node.mzxid() && same.mtime() == node.mtime();
        // Two histories can use one zxid for different children.
        boolean hasSameChildren = same.pzxid() == node.pzxid()
                && new HashSet<>(same.childNames()).equals(new HashSet<>(node.childNames()));
        return Math.max(hasSameData ? node.mzxid() : node.czxid(), hasSameChildren ? node.pzxid() : 0);
    }
}
