package io.matriarch.core.isolation;

import io.matriarch.core.isolation.IsolationRule.Administrator;
import io.matriarch.core.isolation.IsolationRule.Grant;
import io.matriarch.core.isolation.IsolationRule.Monitor;
import io.matriarch.core.isolation.IsolationRule.Owner;
import io.matriarch.core.isolation.IsolationRule.Revocation;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The rules in the znode {@link #PATH}, one {@link IsolationRule} per line, indexed for lookups. Immutable, so any thread may use it.
 *
 * <p>Three more subtrees are always protected. Only administrators can reach the policy itself or change a quota, and the quota of a
 * private subtree is visible only to its owners.
 */
public final class IsolationPolicy {
    /** The znode that stores the policy. */
    public static final String PATH = "/zookeeper/isolation";

    /** The issue time of credentials other than a certificate. Only {@link Revocation#ALL} covers it. */
    public static final long NOT_ISSUED = Long.MAX_VALUE;

    private static final String QUOTAS = "/zookeeper/quota";

    /** The policy of a server without {@code matriarch.isolation}. It protects nothing. */
    public static final IsolationPolicy OFF = new IsolationPolicy(false, List.of(), List.of());

    /** The policy of a tree without the znode. */
    public static final IsolationPolicy EMPTY = of(List.of());

    private final boolean isOn;
    private final List<IsolationRule> rules;
    private final List<String> problems;
    private final SubtreeIndex subtrees;

    // Used only for lookups, so no output depends on hash order.
    private final Set<Id> administrators = new HashSet<>();
    private final Set<Id> monitors = new HashSet<>();
    private final Map<Id, Long> revokedUpTo = new HashMap<>();

    private IsolationPolicy(boolean isOn, List<IsolationRule> given, List<String> unreadable) {
        this.isOn = isOn;
        this.rules = List.copyOf(new LinkedHashSet<>(given));
        for (IsolationRule rule : rules) {
            if (rule instanceof Administrator) {
                administrators.add(rule.identity());
            } else if (rule instanceof Monitor) {
                monitors.add(rule.identity());
            } else if (rule instanceof Revocation revocation) {
                revokedUpTo.merge(rule.identity(), revocation.upToSeconds(), Math::max);
            }
        }
        List<String> all = new ArrayList<>(unreadable);
        this.subtrees = new SubtreeIndex(isOn ? subtreesOf(rules, all) : List.of());
        this.problems = List.copyOf(all);
    }

    /** Returns the policy with these rules. */
    public static IsolationPolicy of(List<IsolationRule> rules) {
        return new IsolationPolicy(true, rules, List.of());
    }

    /** Parses the data of the znode. Blank lines and lines that start with # are skipped. An invalid line becomes one of the {@link #problems}. */
    public static IsolationPolicy parse(@Nullable Bytes data) {
        List<IsolationRule> rules = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        List<String> lines = data == null ? List.of() : data.asUtf8().lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).replace("\uFEFF", "").strip();
            try {
                if (!line.isEmpty() && !line.startsWith("#")) {
                    rules.add(IsolationRule.parse(line));
                }
            } catch (IllegalArgumentException e) {
                problems.add("line " + (i + 1) + ": " + e.getMessage());
            }
        }
        return new IsolationPolicy(true, rules, problems);
    }

    private static List<PrivateSubtree> subtreesOf(List<IsolationRule> rules, List<String> problems) {
        Map<String, List<Id>> owners = new LinkedHashMap<>();
        for (IsolationRule rule : rules) {
            if (rule instanceof Owner owner) {
                owners.computeIfAbsent(owner.path(), root -> new ArrayList<>()).add(owner.identity());
            }
        }
        List<PrivateSubtree> all = new ArrayList<>();
        owners.forEach((root, ids) -> all.add(new PrivateSubtree(root, ids, Permission.ALL, List.of())));
        SubtreeIndex ungranted = new SubtreeIndex(all);
        Map<String, List<Grant>> grants = new HashMap<>();
        for (IsolationRule rule : rules) {
            if (rule instanceof Grant grant) {
                PrivateSubtree subtree = ungranted.find(grant.path());
                if (subtree == null) {
                    problems.add("a grant names " + grant.path() + ", which is not in a private subtree");
                } else {
                    grants.computeIfAbsent(subtree.root(), root -> new ArrayList<>())
                            .add(grant);
                }
            }
        }
        all.replaceAll(subtree -> new PrivateSubtree(
                subtree.root(), subtree.owners(), Permission.ALL, grants.getOrDefault(subtree.root(), List.of())));
        owners.forEach((root, ids) -> all.add(new PrivateSubtree(QUOTAS + root, ids, Permission.READ, List.of())));
        all.add(new PrivateSubtree(QUOTAS, List.of(Id.ANYONE), Permission.READ, List.of()));
        all.add(new PrivateSubtree(PATH, List.of(), 0, List.of()));
        return all;
    }

    /** Whether this is any policy but {@link #OFF}. */
    public boolean isOn() {
        return isOn;
    }

    /** Returns the valid rules in their order, without duplicates. */
    public List<IsolationRule> rules() {
        return rules;
    }

    /** Describes the lines that have no effect. A leader rejects a policy with any, so they come from a server that does not isolate. */
    public List<String> problems() {
        return problems;
    }

    /** Returns the data for the znode. */
    public Bytes encode() {
        return Bytes.utf8(rules.stream().map(rule -> rule.text() + "\n").collect(Collectors.joining()));
    }

    /** Returns the innermost private subtree that contains {@code path}, or null. The result does not depend on which znodes exist. */
    public @Nullable PrivateSubtree subtreeOf(String path) {
        return subtrees.find(path);
    }

    /** Whether the root of a private subtree is a descendant of {@code path}. */
    public boolean hasPrivateBelow(String path) {
        return subtrees.hasRootBelow(path);
    }

    /** Whether a rule names one of {@code identities} as an administrator. The superuser needs no rule, and is not found here. */
    public boolean namesAdministrator(List<Id> identities) {
        return !administrators.isEmpty() && identities.stream().anyMatch(administrators::contains);
    }

    /** Whether a rule names one of {@code identities} as a monitor. */
    public boolean namesMonitor(List<Id> identities) {
        return identities.stream().anyMatch(monitors::contains);
    }

    /**
     * Whether one of {@code identities} is revoked.
     *
     * @param issuedSeconds the Unix time at which the validity of the client's certificate starts, or {@link #NOT_ISSUED}
     */
    public boolean isRevoked(List<Id> identities, long issuedSeconds) {
        for (int i = 0; i < identities.size() && !revokedUpTo.isEmpty(); i++) {
            Long upTo = revokedUpTo.get(identities.get(i));
            if (upTo != null && issuedSeconds <= upTo) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the policy for a database that is restored from the time of {@code earlier}. A restore takes back no decision of an
     * administrator, so this policy stays. It gains the revocations of {@code earlier}, and the subtrees that would otherwise be open.
     */
    public IsolationPolicy afterRestoring(IsolationPolicy earlier) {
        List<IsolationRule> merged = new ArrayList<>(rules);
        for (IsolationRule rule : earlier.rules) {
            boolean isKept = (rule instanceof Owner owner && subtreeOf(owner.path()) == null)
                    || (rule instanceof Grant grant
                            && subtreeOf(grant.path()) == null
                            && earlier.subtreeOf(grant.path()) != null)
                    || (rule instanceof Revocation revocation
                            && !isRevoked(List.of(rule.identity()), revocation.upToSeconds()));
            if (isKept) {
                merged.add(rule);
            }
        }
        return of(merged);
    }
}
