package io.matriarch.provision.ensemble;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.isolation.IsolationRule;
import io.matriarch.core.isolation.IsolationRule.Administrator;
import io.matriarch.core.isolation.IsolationRule.Grant;
import io.matriarch.core.isolation.IsolationRule.Monitor;
import io.matriarch.core.isolation.IsolationRule.Owner;
import io.matriarch.core.isolation.IsolationRule.Revocation;
import io.matriarch.provision.directory.App;
import io.matriarch.provision.directory.App.Custody;
import io.matriarch.provision.directory.App.Kind;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An editable copy of the isolation policy that keeps comments, and the lines that it does not understand.
 *
 * <p>One comment has a revision, which grows with each change that a command makes. A directory remembers the last revision that it has
 * seen. If the ensemble has a lower one, it was restored from a backup. Otherwise the directory may be an old copy, and the ensemble
 * is right.
 *
 * <p>Other comments record the removed names and the {@link KnownCertificates}. The policy thus describes each name completely, and a
 * command needs no directory. Servers, and the commands of release 0.3.0, keep these lines as comments.
 */
final class PolicyDraft {
    private static final Pattern REVISION = Pattern.compile("# revision (\\d{1,18})\\b.*");
    private static final Pattern CERTIFICATE_NAME = Pattern.compile("x509:CN=([^,]+)");
    private static final Pattern PASSWORD_NAME = Pattern.compile("digest:([^:]+):.*");
    private static final long UNKNOWN = Long.MAX_VALUE;

    /** Whether the credentials of a name work. */
    enum Validity {
        ACTIVE,
        REVOKED,
        /** Some certificates are revoked, and the policy does not record whether a later one exists. */
        UNKNOWN
    }

    private final boolean isTls;
    private final boolean isCompanyCa;
    private final KnownCertificates certificates = new KnownCertificates();

    private final List<String> lines = new ArrayList<>();
    private final String storedText;
    private final long storedRevision;

    /** The lines and the revision that need no new revision. */
    private List<String> settledLines;

    private long settledRevision;

    private boolean isEditedByHand;

    /** @param text the znode's data, or null if there is no znode */
    PolicyDraft(@Nullable String text, boolean isTls) {
        this(text, isTls, null);
    }

    /** @param providedNames the names by subject if the user provides the certificates, or else null */
    PolicyDraft(@Nullable String text, boolean isTls, @Nullable Map<String, String> providedNames) {
        this.isCompanyCa = providedNames != null;
        this.isTls = isTls;
        long revision = text == null ? 0 : UNKNOWN;
        for (String line : text == null ? List.<String>of() : text.lines().toList()) {
            Matcher marker = REVISION.matcher(line);
            if (marker.matches()) {
                revision = Long.parseLong(marker.group(1));
            } else if (!certificates.read(line)) {
                lines.add(line);
            }
        }
        if (providedNames != null) {
            providedNames.forEach((subject, name) -> certificates.addUnseen(name, new Id("x509", subject), false, 0));
        }
        this.storedText = text == null ? "" : text;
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
                markRemoved(app, app.custody() == Custody.REMOVED);
            }
            recorded.stream()
                    .filter(rule -> rule instanceof Revocation
                            || (rule instanceof Owner owner
                                    && owner.path().equals(app.path())
                                    && app.custody() != Custody.FOREIGN)
                            || (isBehind && !(rule instanceof Grant)))
                    .forEach(this::add);
            if (isBehind && isTls && !app.revoked() && validityOf(app.name()) == Validity.REVOKED) {
                // The restore has also undone the record of a later certificate.
                Id latest = identitiesOf(app.name()).getLast();
                certificates.addUnseen(app.name(), latest, !isCompanyCa, revokedUpToSeconds(latest) + 1);
            }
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

    /**
     * Adds the revocations and the private subtrees of {@code recorded} to a backup's policy, unless that is known to be newer. A hand edit
     * keeps the revision, so an equal one can lack them. A subtree that is private already gets no further owner.
     */
    void protect(List<IsolationRule> recorded, long recordedRevision) {
        if (storedRevision != UNKNOWN && storedRevision > recordedRevision) {
            return;
        }
        List<String> roots = policy().rules().stream()
                .flatMap(rule -> rule instanceof Owner owner ? Stream.of(owner.path()) : Stream.empty())
                .toList();
        recorded.stream()
                .filter(rule ->
                        rule instanceof Revocation || (rule instanceof Owner owner && !roots.contains(owner.path())))
                .forEach(this::add);
    }

    /**
     * Compares the live policy with the one that the directory saw at {@code recordedRevision}. An older policy gets the lost protection
     * back. A hand edit gets a new revision, so that a restore from before it is recognized as older.
     */
    void recall(IsolationPolicy recorded, long recordedRevision) {
        if (storedRevision < recordedRevision) {
            protect(recorded.rules(), recordedRevision);
        } else if (storedRevision == recordedRevision) {
            isEditedByHand =
                    !recorded.rules().isEmpty() && !Set.copyOf(recorded.rules()).equals(Set.copyOf(policy().rules()));
        }
    }

    IsolationPolicy policy() {
        return IsolationPolicy.parse(Bytes.utf8(String.join("\n", lines)));
    }

    /** Returns the name in a certificate or a password of this ensemble, or null if the identity has another form. */
    @Nullable
    String nameOf(Id identity) {
        String recorded = certificates.nameOf(identity);
        if (recorded != null || isCompanyCa) {
            return recorded;
        }
        Matcher form = (isTls ? CERTIFICATE_NAME : PASSWORD_NAME).matcher(identity.scheme() + ":" + identity.id());
        return form.matches() && !certificates.hasName(form.group(1)) ? form.group(1) : null;
    }

    KnownCertificates certificates() {
        return certificates;
    }

    /** Describes the names that have a role or were removed, sorted. The policy has no shares, so each is unlimited. */
    List<App> apps() {
        SortedMap<String, List<IsolationRule>> rules = new TreeMap<>();
        for (IsolationRule rule : policy().rules()) {
            String name = nameOf(rule.identity());
            if (name != null) {
                rules.computeIfAbsent(name, first -> new ArrayList<>()).add(rule);
            }
        }
        return rules.entrySet().stream()
                .flatMap(named -> Stream.ofNullable(describe(named.getKey(), named.getValue())))
                .toList();
    }

    /** Throws IllegalArgumentException if {@code name} is not among the {@link #apps}. */
    App requireApp(String name) {
        App app = describe(name, rulesOf(name));
        if (app == null) {
            throw new IllegalArgumentException("the ensemble has no application '" + name + "', only "
                    + apps().stream()
                            .filter(other -> other.custody() != Custody.REMOVED)
                            .map(App::name)
                            .toList());
        }
        return app;
    }

    private @Nullable App describe(String name, List<IsolationRule> rules) {
        String path = rules.stream()
                .flatMap(rule -> rule instanceof Owner owner ? Stream.of(owner.path()) : Stream.empty())
                .findFirst()
                .orElse(null);
        Kind removedRole = Stream.of(Kind.values())
                .filter(kind -> lines.contains(removal(kind, name)))
                .findFirst()
                .orElse(null);
        Kind role = path != null
                ? Kind.APP
                : rules.stream().anyMatch(Administrator.class::isInstance)
                        ? Kind.ADMIN
                        : rules.stream().anyMatch(Monitor.class::isInstance) ? Kind.MONITOR : removedRole;
        if (role == null) {
            return null;
        }
        Validity validity = validityOf(rules);
        // The commands of 0.3.0 keep the comment when they add the name again.
        Custody custody = removedRole != null && validity != Validity.ACTIVE ? Custody.REMOVED : Custody.FOREIGN;
        try {
            return new App(
                    name,
                    role,
                    path,
                    null,
                    validity == Validity.REVOKED,
                    rules.stream().map(IsolationRule::text).toList(),
                    App.Share.UNLIMITED,
                    custody);
        } catch (IllegalArgumentException writtenByHand) {
            return null;
        }
    }

    void markRemoved(App app, boolean isRemoved) {
        if (!isRemoved) {
            Stream.of(Kind.values()).forEach(role -> lines.removeIf(removal(role, app.name())::equals));
        } else if (!lines.contains(removal(app.role(), app.name()))) {
            lines.add(removal(app.role(), app.name()));
        }
    }

    private static String removal(Kind role, String name) {
        return "# removed " + role.word() + " " + name;
    }

    Validity validityOf(String name) {
        return validityOf(rulesOf(name));
    }

    private Validity validityOf(List<IsolationRule> rules) {
        Validity validity = Validity.REVOKED;
        for (Id identity :
                rules.stream().map(IsolationRule::identity).distinct().toList()) {
            long upTo = revokedUpToSeconds(rules, identity);
            long start = certificates.latestStartSeconds(identity);
            if (upTo < start) {
                return Validity.ACTIVE;
            } else if (start == 0 && upTo != Revocation.ALL) {
                validity = Validity.UNKNOWN;
            }
        }
        return validity;
    }

    /** Returns the Unix time up to which the credentials of {@code identity} are revoked, or -1. */
    long revokedUpToSeconds(Id identity) {
        return revokedUpToSeconds(policy().rules(), identity);
    }

    private static long revokedUpToSeconds(List<IsolationRule> rules, Id identity) {
        return rules.stream()
                .filter(rule -> rule.identity().equals(identity))
                .mapToLong(rule -> rule instanceof Revocation revocation ? revocation.upToSeconds() : -1)
                .max()
                .orElse(-1);
    }

    List<IsolationRule> rulesOf(String name) {
        return policy().rules().stream()
                .filter(rule -> name.equals(nameOf(rule.identity())))
                .toList();
    }

    /** Returns the identities of {@code name}, oldest first. Each password and each subject is one. */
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
        return lines.equals(settledLines) && !isEditedByHand
                ? settledRevision
                : Math.max(nowMillis, settledRevision + 1);
    }

    /** Returns the znode's data. A policy is not rewritten only to move lines that a person has added. */
    String text(long revision) {
        StringBuilder text = new StringBuilder("# revision " + revision + " (the app commands maintain this line)\n");
        Stream.concat(lines.stream(), certificates.lines())
                .forEach(line -> text.append(line).append('\n'));
        return sortedLines(text.toString()).equals(sortedLines(storedText)) ? storedText : text.toString();
    }

    private static List<String> sortedLines(String text) {
        return text.lines().sorted().toList();
    }
}
