package io.matriarch.candidate;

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
