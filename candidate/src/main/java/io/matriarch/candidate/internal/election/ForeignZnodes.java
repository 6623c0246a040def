package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.internal.znode.SequenceNumber;
import io.matriarch.candidate.internal.znode.ZnodeNaming;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Warns when the path of an election or a lock holds znodes of another layout, whose owners may lead at the same time. Every candidate
 * inspects the lists that it reads anyway. Only the leader can see a znode that joins behind it, so it also inspects those of its
 * {@link LeaderWatch}. Used on the session's thread.
 */
public final class ForeignZnodes {
    private static final Pattern VARIABLE = Pattern.compile("[0-9a-f]{8}(-?[0-9a-f]{4}){3}-?[0-9a-f]{12}|\\d{10}$");

    private final String parent;
    private final ZnodeNaming own;
    private final Consumer<String> warnings;
    private String reported = "";

    ForeignZnodes(String parent, ZnodeNaming own, Consumer<String> warnings) {
        this.parent = parent;
        this.own = own;
        this.warnings = warnings;
    }

    void inspect(List<String> names) {
        String warning = names.stream()
                .filter(this::isForeign)
                .findFirst()
                .map(this::describe)
                .orElse("");
        if (!warning.isEmpty() && !warning.equals(reported)) {
            warnings.accept(warning);
        }
        reported = warning;
    }

    private boolean isForeign(String name) {
        return !own.isNameOf(name)
                && SequenceNumber.of(name) != SequenceNumber.NONE
                && ZnodeNaming.of(name)
                        .filter(other -> other.family() == own.family())
                        .isEmpty();
    }

    /** The text is the same for all znodes of a kind, so that the session reports it once. */
    private String describe(String name) {
        return ZnodeNaming.of(name)
                .map(naming -> warning(parent, naming.family().description(), own.family()))
                .orElse(parent + " holds znodes named " + VARIABLE.matcher(name).replaceAll("*")
                        + ", which count as candidates because they end in a sequence number. If they belong to another library, the two may"
                        + " not exclude each other. Otherwise use a path without other children");
    }

    public static String warning(String path, String library, ZnodeNaming.Family own) {
        return path + " holds znodes of " + library + ", but this instance uses the names of " + own.description()
                + ". They may not exclude each other; use the same layout on all instances";
    }
}
