package io.matriarch.server.config;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.request.AclChecks;
import io.matriarch.core.request.ZnodeConfig;

/** Reads the keys for znodes: ACL checks, TTLs, quotas, the tree's memory limit and the removal of expired znodes. */
final class ZnodeReader {
    private static final String SKIP_ACL = "skipACL";
    private static final String TTL = "extendedTypesEnabled";
    private static final String TREE_PERCENT = "treeHeapPercent";
    private static final int MAX_TREE_PERCENT = 90;
    /** Compat: the prefix of JVM options that cannot be set in the file. */
    private static final String REMOVAL = "znode.container.";

    /** Compat: with TTLs enabled, the top byte of a session id must differ from the TTL marker, 0xff (ZAB-6.5). */
    private static final int MAX_SID_WITH_TTL = 254;

    private final Settings settings;
    private final ConfigValues values;

    ZnodeReader(Settings settings, ConfigValues values) {
        this.settings = settings;
        this.values = values;
    }

    void read() {
        values.znodes = ZnodeConfig.DEFAULT
                .withAclChecks(aclChecks())
                .withTtl(settings.lenientBoolean(TTL, false))
                .withQuotas(settings.lenientBoolean("enforceQuota", false))
                .withRemoval(removal());
        values.memory = MemoryBudget.of(values.memory.heapBytes(), treePercent());
        boolean isTooHigh =
                values.members.stream().anyMatch(member -> member.sid().value() > MAX_SID_WITH_TTL);
        if (values.znodes.grantsTtl() && isTooHigh) {
            settings.add(TTL, "server ids must be at most " + MAX_SID_WITH_TTL + " when TTL znodes are enabled");
        }
    }

    private int treePercent() {
        int percent = settings.number(TREE_PERCENT, MemoryBudget.DEFAULT_TREE_PERCENT);
        if (percent < 0 || percent > MAX_TREE_PERCENT) {
            settings.add(TREE_PERCENT, "must be from 1 to " + MAX_TREE_PERCENT + ", or 0 for no limit");
            return MemoryBudget.DEFAULT_TREE_PERCENT;
        }
        return percent;
    }

    private AclChecks aclChecks() {
        // Compat: only the exact value "yes" disables ACL checks.
        String text = settings.textOr(SKIP_ACL, "no");
        if (text.equals("yes")) {
            settings.warn(
                    SKIP_ACL,
                    "ACLs are not enforced: every client can read, change and delete any znode, and can change the"
                            + " membership if reconfigEnabled=true");
            return AclChecks.SKIPPED;
        }
        if (!text.equals("no")) {
            settings.warn(SKIP_ACL, "must be yes or no; using no, so ACLs are enforced");
        }
        return AclChecks.ENFORCED;
    }

    private ZnodeConfig.Removal removal() {
        ZnodeConfig.Removal usual = ZnodeConfig.DEFAULT.removal();
        return new ZnodeConfig.Removal(
                number("checkIntervalMs", 1, usual.checkMillis()),
                (int) number("maxPerMinute", 1, usual.perMinute()),
                number("maxNeverUsedIntervalMs", 0, usual.neverUsedMillis()));
    }

    private long number(String name, int least, long otherwise) {
        String text = settings.systemProperty(REMOVAL + name);
        if (text == null) {
            return otherwise;
        }
        try {
            int value = Integer.decode(text.strip());
            if (value >= least) {
                return value;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        settings.problems().add("-D" + REMOVAL + name + "=" + text + ": must be a whole number, at least " + least);
        return otherwise;
    }
}
