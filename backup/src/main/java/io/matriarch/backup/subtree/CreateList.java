package io.matriarch.backup.subtree;

import io.matriarch.backup.subtree.Change.Kind;
import io.matriarch.wire.ZnodePath;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;

/** An append-only list of creates. It stores an ordinary one as two references, because a plan can have millions. */
final class CreateList extends AbstractList<Change> implements RandomAccess {
    /** The path of each znode's parent. Consecutive siblings share one string. */
    private final List<String> parents = new ArrayList<>();

    private final List<SourceZnode> znodes = new ArrayList<>();

    /** The changes that do not follow from the parent and the source, by index. */
    private final Map<Integer, Change> unusual = new HashMap<>();

    @Override
    public boolean add(Change create) {
        String parent = ZnodePath.parentOrRoot(create.path());
        if (!isOrdinary(create)) {
            unusual.put(size(), create);
        }
        parents.add(!parents.isEmpty() && parents.getLast().equals(parent) ? parents.getLast() : parent);
        znodes.add(create.znode());
        return true;
    }

    private static boolean isOrdinary(Change create) {
        return !create.isReplacement()
                && create.interimAcl() == null
                && ZnodePath.nameOf(create.path()).equals(create.znode().name());
    }

    @Override
    public Change get(int index) {
        Change change = unusual.get(index);
        SourceZnode znode = znodes.get(index);
        return change != null
                ? change
                : new Change(Kind.CREATE, ZnodePath.childOf(parents.get(index), znode.name()), znode, null, 0, 0);
    }

    @Override
    public int size() {
        return znodes.size();
    }
}
