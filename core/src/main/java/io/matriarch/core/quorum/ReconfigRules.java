package io.matriarch.core.quorum;

/**
 * The rules for dynamic reconfiguration (ZAB-14, CLIENT-15).
 *
 * @param isEnabled whether reconfiguration is enabled; if not, the version stays 0 and configurations from other servers are ignored
 * @param isStandalone whether this server runs in standalone mode
 * @param minVoters the minimum number of participants: 2, or 1 if a single server may be an ensemble
 */
public record ReconfigRules(boolean isEnabled, boolean isStandalone, int minVoters) {
    /** Static membership. */
    public static final ReconfigRules DISABLED = new ReconfigRules(false, false, 2);
}
