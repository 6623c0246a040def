package io.matriarch.backup.transfer;

import io.matriarch.backup.subtree.PlanPolicy;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/**
 * The settings of an import.
 *
 * @param target replaces the file's root; null to keep it
 * @param acl replaces every ACL; null to keep them
 * @param counters the sequence counters to advance; AUTO advances them only if that takes few writes
 */
public record ImportSettings(
        Path file,
        @Nullable String target,
        @Nullable List<ACL> acl,
        OnDifference onDifference,
        PlanPolicy.Counters counters,
        boolean isDryRun) {
    /** The handling of an existing znode with other data or another ACL. */
    public enum OnDifference {
        FAIL,
        OVERWRITE,
        KEEP
    }
}
