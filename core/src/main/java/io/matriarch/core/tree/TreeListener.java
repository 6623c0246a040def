package io.matriarch.core.tree;

import io.matriarch.wire.Acl;
import java.util.List;

/**
 * Receives every change that can trigger a watch, in order and immediately after the change. Paths are absolute. The ACL arguments
 * determine which clients may receive the event (CLIENT-13.4).
 */
public interface TreeListener {
    /** A listener that ignores all changes. */
    TreeListener NONE = new TreeListener() {
        @Override
        public void created(String path, List<Acl> acl, List<Acl> parentAcl, long zxid) {}

        @Override
        public void deleted(String path, List<Acl> acl, List<Acl> parentAcl, long zxid) {}

        @Override
        public void dataChanged(String path, List<Acl> acl, long zxid) {}
    };

    /** {@code path} was created, with {@code acl}. */
    void created(String path, List<Acl> acl, List<Acl> parentAcl, long zxid);

    /** {@code path} was deleted; it had {@code acl}. */
    void deleted(String path, List<Acl> acl, List<Acl> parentAcl, long zxid);

    /** The data of {@code path} was set. */
    void dataChanged(String path, List<Acl> acl, long zxid);
}
