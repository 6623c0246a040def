package io.matriarch.backup.subtree;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.isolation.IsolationRule;
import io.matriarch.core.isolation.PrivateSubtree;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import io.matriarch.wire.ZnodePath;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zookeeper.KeeperException.Code;
import org.jspecify.annotations.Nullable;

/**
 * The isolation policy that protected the source of a copy. The policy belongs to paths, not to znodes, so a copy does not take it along.
 *
 * @param root the absolute path of the source, including any chroot
 * @param policy null if applications were isolated, but the reader of the source was not allowed to see the policy
 * @param origin identifies the ensemble of an export; empty for other sources
 */
public record Privacy(String root, @Nullable IsolationPolicy policy, String origin) {
    public Privacy(String root, @Nullable IsolationPolicy policy) {
        this(root, policy, "");
    }

    /** Returns the policy in a reply for its znode; null if the caller may not read it. */
    public static @Nullable IsolationPolicy policyIn(@Nullable LiveZnode znode) {
        if (znode == null) {
            return IsolationPolicy.EMPTY;
        }
        return znode.stat() == null ? null : IsolationPolicy.parse(znode.data());
    }

    /** Whether any part of the source is private, or may be. */
    public boolean isRestricted() {
        return policy == null
                || policy.rules().stream()
                        .anyMatch(rule -> rule instanceof IsolationRule.Owner owner && concernsSource(owner.path()));
    }

    private boolean concernsSource(@Nullable String path) {
        return path != null && (ZnodePath.isAtOrBelow(path, root) || ZnodePath.isAtOrBelow(root, path));
    }

    /** Returns the lines that concern the source, and no other application's; null if they are unknown. */
    @Nullable
    String rules() {
        return policy == null
                ? null
                : IsolationPolicy.of(policy.rules().stream()
                                .filter(rule -> concernsSource(pathOf(rule)))
                                .toList())
                        .encode()
                        .asUtf8();
    }

    static Privacy parse(String root, @Nullable String rules, String origin) {
        return new Privacy(root, rules == null ? null : IsolationPolicy.parse(Bytes.utf8(rules)), origin);
    }

    /** Refuses a copy in any ensemble but the source's, because the source's rules say nothing of another one. */
    public void requireOrigin(String live, String remedy) throws SubtreeException {
        if (!origin.equals(live)) {
            throw refusal(
                    root + " may be private in " + origin
                            + ", and only an administrator can see who would read its copy in " + live,
                    remedy);
        }
    }

    /**
     * Refuses a copy at {@code target} that a client could read although it could not read the source.
     *
     * @param live the policy of the ensemble that receives the copy; null if the caller may not read it
     * @param remedy the ways out that the command offers
     */
    public void requireKeptAt(String target, @Nullable IsolationPolicy live, String remedy) throws SubtreeException {
        String problem = whyExposed(target, live);
        if (problem != null) {
            throw refusal(problem, remedy);
        }
    }

    private static SubtreeException refusal(String problem, String remedy) {
        return new SubtreeException(Code.NOAUTH, "Nothing was changed, because " + problem + ". " + remedy);
    }

    private @Nullable String whyExposed(String target, @Nullable IsolationPolicy live) {
        boolean isKnownPrivate = policy != null && isRestricted();
        if (live == null && isKnownPrivate) {
            // The target is isolated too, and the source's rules are all that an owner knows of it.
            return whyExposed(target, policy);
        } else if (live == null) {
            // A grant or a nested subtree may apply to any other path, also below the source.
            return target.equals(root) ? null : mayBePrivate(target);
        } else if (policy == null && live.subtreeOf(root) == null) {
            return mayBePrivate(target);
        }
        IsolationPolicy recorded = policy == null ? live : policy;
        // The readers change only at the paths of rules.
        Set<String> places = new TreeSet<>(List.of(""));
        addPlaces(places, recorded, root);
        addPlaces(places, live, root);
        addPlaces(places, live, target);
        for (String place : places) {
            String from = join(root, place);
            String to = join(target, place);
            if (recorded.subtreeOf(from) == null && live.subtreeOf(from) == null) {
                continue;
            }
            // An administrator has admitted the present readers of the source's path, for example after a new password.
            Set<Id> added = readers(live, to);
            added.removeAll(readers(recorded, from));
            added.removeAll(readers(live, from));
            if (live.subtreeOf(to) == null || !added.isEmpty()) {
                return from + (from.equals(to) ? " was private" : " is private")
                        + ", and other applications could read its copy at " + to;
            }
        }
        return null;
    }

    private String mayBePrivate(String target) {
        return root + " may be private, and other applications might read its copy at " + target
                + ". Only an administrator can see the isolation policy, and record it in an export";
    }

    private static void addPlaces(Set<String> places, IsolationPolicy policy, String base) {
        for (IsolationRule rule : policy.rules()) {
            String path = pathOf(rule);
            if (path != null && ZnodePath.isAtOrBelow(path, base)) {
                places.add(base.equals(ZnodePaths.ROOT) ? path : path.substring(base.length()));
            }
        }
    }

    private static String join(String base, String place) {
        return base.equals(ZnodePaths.ROOT) && !place.isEmpty() ? place : base + place;
    }

    private static @Nullable String pathOf(IsolationRule rule) {
        return switch (rule) {
            case IsolationRule.Owner owner -> owner.path();
            case IsolationRule.Grant grant -> grant.path();
            default -> null;
        };
    }

    /** Returns the identities that may read a private path; none for any other path. */
    private static Set<Id> readers(IsolationPolicy policy, String path) {
        Set<Id> readers = new HashSet<>();
        PrivateSubtree subtree = policy.subtreeOf(path);
        if (subtree != null) {
            readers.addAll(subtree.owners());
            subtree.grants().stream()
                    .filter(grant ->
                            (grant.permissions() & Permission.READ) != 0 && ZnodePath.isAtOrBelow(path, grant.path()))
                    .forEach(grant -> readers.add(grant.identity()));
        }
        return readers;
    }
}
