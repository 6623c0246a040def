package io.matriarch.core.request;

/**
 * The operator's settings for znodes.
 *
 * @param aclChecks whether ACLs are enforced
 * @param schemes the supported ACL schemes
 * @param grantsTtl whether TTL znodes may be created ({@code zookeeper.extendedTypesEnabled}); existing ones expire normally either way
 * @param enforcesQuotas whether writes that exceed a hard limit are rejected ({@code zookeeper.enforceQuota})
 * @param removal the settings for removing container and TTL znodes
 * @param hasKeeper whether ClickHouse Keeper's operations are served ({@code matriarch.keeper.enabled})
 */
public record ZnodeConfig(
        AclChecks aclChecks,
        AclSchemes schemes,
        boolean grantsTtl,
        boolean enforcesQuotas,
        Removal removal,
        boolean hasKeeper) {
    private static final long MINUTE_MILLIS = 60_000;

    /** ZooKeeper's defaults. */
    public static final ZnodeConfig DEFAULT = new ZnodeConfig(
            AclChecks.ENFORCED, AclSchemes.DEFAULT, false, false, new Removal(MINUTE_MILLIS, 10_000, 0), false);

    /**
     * The settings for removing empty containers and expired TTL znodes (CLIENT-9.5).
     *
     * @param checkMillis the interval between the leader's scans, at least 1
     * @param perMinute the maximum number of removals per minute, at least 1
     * @param neverUsedMillis the age at which a container that never had children is removed; 0 to keep it
     */
    public record Removal(long checkMillis, int perMinute, long neverUsedMillis) {
        /** Rejects values that are out of range. */
        public Removal {
            if (checkMillis < 1 || perMinute < 1 || neverUsedMillis < 0) {
                throw new IllegalArgumentException(
                        "checkMillis and perMinute must be at least 1, neverUsedMillis at least 0");
            }
        }

        /** Compat: the delay between two removals, in milliseconds; 0 for more than 60,000 per minute. */
        public long pauseMillis() {
            return MINUTE_MILLIS / perMinute;
        }

        /** Whether a container that never had children should be removed at the age of {@code ageMillis}. */
        public boolean endsUnused(long ageMillis) {
            return neverUsedMillis > 0 && ageMillis > neverUsedMillis;
        }
    }

    /** Returns a copy with the given ACL enforcement mode. */
    public ZnodeConfig withAclChecks(AclChecks checks) {
        return new ZnodeConfig(checks, schemes, grantsTtl, enforcesQuotas, removal, hasKeeper);
    }

    /** Returns a copy with the given ACL schemes. */
    public ZnodeConfig withSchemes(AclSchemes others) {
        return new ZnodeConfig(aclChecks, others, grantsTtl, enforcesQuotas, removal, hasKeeper);
    }

    /** Returns a copy with TTL znodes enabled or disabled. */
    public ZnodeConfig withTtl(boolean grants) {
        return new ZnodeConfig(aclChecks, schemes, grants, enforcesQuotas, removal, hasKeeper);
    }

    /** Returns a copy with quota enforcement enabled or disabled. */
    public ZnodeConfig withQuotas(boolean enforces) {
        return new ZnodeConfig(aclChecks, schemes, grantsTtl, enforces, removal, hasKeeper);
    }

    /** Returns a copy with the given removal settings. */
    public ZnodeConfig withRemoval(Removal other) {
        return new ZnodeConfig(aclChecks, schemes, grantsTtl, enforcesQuotas, other, hasKeeper);
    }

    /** Returns a copy with ClickHouse Keeper's operations enabled or disabled. */
    public ZnodeConfig withKeeper(boolean isEnabled) {
        return new ZnodeConfig(aclChecks, schemes, grantsTtl, enforcesQuotas, removal, isEnabled);
    }
}
