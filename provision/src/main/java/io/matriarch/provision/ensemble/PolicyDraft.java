package io.matriarch.provision.ensemble;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.isolation.IsolationRule;
import io.matriarch.core.isolation.IsolationRule.Grant;
import io.matriarch.core.isolation.IsolationRule.Owner;
import io.matriarch.core.isolation.IsolationRule.Revocation;
import io.matriarch.provision.directory.App;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An editable copy of the isolation policy that keeps comments, and the lines that it does not understand.
 *
 * <p>One comment has a revision, which grows with each change that a command makes. A directory remembers the last revision that it has
 * seen. If the ensemble has a lower one, it was restored from a backup. Otherwise the directory may be an old copy, and the ensemble
 * is right.
 */
final class PolicyDraft {
    private static final Pattern REVISION = Pattern.compile("# revision (\\d{1,18})\\b.*");
    private static final long UNKNOWN = Long.MAX_VALUE;

    private final boolean isTls;

    /** The names by subject if the user provides the certificates, or else null. */
    private final @Nullable Map<String, String> providedNames;

    private final List<String> lines = new ArrayList<>();
    private final long storedRevision;

    /** The lines and the revision that need no new revision. */
    private List<String> settledLines;

    private long settledRevision;

    /** @param text the znode's data, or null if there is no znode */
    PolicyDraft(@Nullable String text, boolean isTls) {
        this(text, isTls, null);
    }

    PolicyDraft(@Nullable String text, boolean isTls, @Nullable Map<String, String> providedNames) {
        this.providedNames = providedNames;
        this.isTls = isTls;
        long revision = text == null ? 0 : UNKNOWN;
        for (String line : text == null ? List.<String>of() : text.lines().toList()) {
            Matcher marker = REVISION.matcher(line);
            if (marker.matches()) {
                revision = Long.parseLong(marker.group(1));
            } else {
                lines.add(line);
            }
        }
        this.storedRevision = revision;
        this.settledRevision = revision;
        this.settledLines = List.copyOf(lines);
    }

    /**
     * Adds what the ensemble has lost. Revocations and private subtrees are never taken back, so any copy of the directory may add them.
     * Grants and roles return to the recorded state only if the ensemble is older than {@code recordedRevision}.
     */
    void restore(List<App> apps, long recordedRevision) {
        boolean isBehind = storedRevision < recordedRevision;
        for (App app : apps) {
            List<IsolationRule> recorded = app.parsedRules();
            if (isBehind) {
                remove(
                        app.name(),
                        rule -> !(rule instanceof Owner || rule instanceof Revocation || recorded.contains(rule)));
            }
            recorded.stream()
                    .filter(rule -> rule instanceof Revocation
                            || (rule instanceof Owner owner && owner.path().equals(app.path()))
                            || (isBehind && !(rule instanceof Grant)))
                    .forEach(this::add);
        }
        if (isBehind) {
            // A grant outside of all private subtrees would make the policy invalid.
            IsolationPolicy owned = policy();
            apps.stream()
                    .flatMap(app -> app.parsedRules().stream())
                    .filter(rule -> rule instanceof Grant grant && owned.subtreeOf(grant.path()) != null)
                    .forEach(this::add);
            settledRevision = recordedRevision;
        }
        settledLines = List.copyOf(lines);
    }

    IsolationPolicy policy() {
        return IsolationPolicy.parse(Bytes.utf8(String.join("\n", lines)));
    }

    /** Returns the name in a certificate or a password of this ensemble, or null if the identity has another form. */
    @Nullable
    String nameOf(Id identity) {
        if (providedNames != null) {
            return "x509".equals(identity.scheme()) ? providedNames.get(identity.id()) : null;
        }
        String text = identity.scheme() + ":" + identity.id();
        String form = isTls ? "x509:CN=([^,]+)" : "digest:([^:]+):.*";
        return text.matches(form) ? text.replaceFirst(form, "$1") : null;
    }

    List<IsolationRule> rulesOf(String name) {
        return policy().rules().stream()
                .filter(rule -> name.equals(nameOf(rule.identity())))
                .toList();
    }

    /** Returns the identities of {@code name}, oldest first. Each password is one. */
    List<Id> identitiesOf(String name) {
        return rulesOf(name).stream().map(IsolationRule::identity).distinct().toList();
    }

    /** Adds {@code rule} unless the policy has its effect already. A revocation replaces those that it covers. */
    void add(IsolationRule rule) {
        if (rule instanceof Revocation revocation) {
            if (policy().isRevoked(List.of(rule.identity()), revocation.upToSeconds())) {
                return;
            }
            removeIf(other -> other instanceof Revocation && other.identity().equals(rule.identity()));
        } else if (lines.contains(rule.text()) || policy().rules().contains(rule)) {
            return;
        }
        lines.add(rule.text());
    }

    /** Removes the matching rules of {@code name}, and returns whether there were any. */
    boolean remove(String name, Predicate<IsolationRule> matches) {
        return removeIf(rule -> name.equals(nameOf(rule.identity())) && matches.test(rule));
    }

    private boolean removeIf(Predicate<IsolationRule> matches) {
        return lines.removeIf(
                line -> IsolationPolicy.parse(Bytes.utf8(line)).rules().stream().anyMatch(matches));
    }

    /** Returns the revision to store. It is a time, so that changes after a restore outrank those that the restore has undone. */
    long revision(long nowMillis) {
        if (settledRevision == UNKNOWN) {
            return nowMillis;
        }
        return lines.equals(settledLines) ? settledRevision : Math.max(nowMillis, settledRevision + 1);
    }

    /** Returns the znode's data. */
    String text(long revision) {
        StringBuilder text = new StringBuilder("# revision " + revision + " (the app commands maintain this line)\n");
        lines.forEach(line -> text.append(line).append('\n'));
        return text.toString();
    }
}
