package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.internal.znode.ZnodeNaming;
import java.util.List;
import java.util.function.Consumer;

/** Gives the tests of the public API access to package-private parts of the election. */
public final class ElectionInternals {
    private ElectionInternals() {}

    public static void reportForeignZnodes(
            String parent, ZnodeNaming own, Consumer<String> warnings, List<String> names) {
        new ForeignZnodes(parent, own, warnings).inspect(names);
    }
}
