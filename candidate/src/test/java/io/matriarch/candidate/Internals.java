package io.matriarch.candidate;

import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.ZnodeNaming;

/** Gives tests in any package the implementation behind a public object. */
public final class Internals {
    private Internals() {}

    public static Session of(ElectionSession session) {
        return session.delegate();
    }

    public static ZnodeNaming of(Layout layout) {
        return layout.naming();
    }
}
