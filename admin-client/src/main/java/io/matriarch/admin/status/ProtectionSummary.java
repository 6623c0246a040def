package io.matriarch.admin.status;

import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.discovery.ServerReport.Protection;
import io.matriarch.core.session.SessionPasswords;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Compares the members' settings for isolation and session passwords (docs/reference/isolation.md). It reports nothing unless one of them
 * isolates applications or issues passwords from a secret. A member whose settings are unknown is not a fault.
 */
public final class ProtectionSummary {
    private static final String ZOOKEEPER = SessionPasswords.ZOOKEEPER;
    private static final String SECRET_FILE = "matriarch.session.secretFile";

    /** The advice for {@link #retired} members. */
    static final String RETIRED =
            "the session secret is no longer used, so anyone can derive a session's password from its ID."
                    + " Once no member runs ZooKeeper, put a new secret and the word zookeeper in "
                    + SECRET_FILE
                    + ", and do a rolling restart. Then remove that word, and do another (docs/reference/isolation.md)";

    private final Map<String, Protection> reported = new LinkedHashMap<>();
    private final List<String> zooKeepers = new ArrayList<>();

    private final List<String> unknown = new ArrayList<>();

    public ProtectionSummary(EnsembleReport ensemble) {
        for (ServerReport server : ensemble.servers()) {
            if (ensemble.isMember(server)
                    || (server.isStandalone() && ensemble.servers().size() == 1)) {
                add(server);
            }
        }
        ensemble.unasked().forEach(sid -> unknown.add("server " + sid));
    }

    private void add(ServerReport server) {
        Protection protection = server.protection();
        if (protection != null) {
            reported.put(server.name(), protection);

        } else if (server.isServing() && !server.version().contains("matriarch")) {
            zooKeepers.add(server.name());
        } else {
            // It is down or starting, or its whitelist lacks peer.
            unknown.add(server.name());
        }
    }

    private static boolean hasSecret(Protection protection) {
        return !protection.secrets().get(0).equals(ZOOKEEPER);
    }

    /** Whether any member isolates applications. */
    boolean isolates() {
        return reported.values().stream().anyMatch(Protection::isolates);
    }

    private boolean hasSecret() {
        return reported.values().stream().anyMatch(ProtectionSummary::hasSecret);
    }

    private boolean isDerivable() {
        return !zooKeepers.isEmpty()
                || !membersWhere(each -> each.secrets().contains(ZOOKEEPER)).isEmpty();
    }

    private boolean isConfigured() {
        return isolates() || hasSecret();
    }

    /** Describes the state in one or two sentences; null without isolation, unless a secret is in use but ineffective. */
    public @Nullable String text() {
        boolean isDefault = !isolates() && !isDerivable() && problems().isEmpty();
        return isConfigured() && !isDefault ? summary() : null;
    }

    private String summary() {
        String state;
        if (!problems().isEmpty()) {
            state = "The protection of applications is incomplete.";
        } else if (isolates()) {
            state = "Applications are isolated, and session passwords cannot be derived.";
        } else {
            state = isDerivable()
                    ? "Applications are not isolated, and derivable session passwords are still accepted."
                    : "Session passwords cannot be derived, but applications are not isolated.";
        }
        return unknown.isEmpty() ? state : state + " The settings of " + String.join(", ", unknown) + " are unknown.";
    }

    /** Returns a warning for each reason why the protection is incomplete. */
    List<String> warnings() {
        return problems().stream()
                .map(problem -> "the protection is incomplete: " + problem)
                .toList();
    }

    /** Returns the members that have retired their secret. It is no fault, because a return to ZooKeeper requires that. */
    List<String> retired() {
        return isConfigured() ? List.of() : membersWhere(each -> each.secrets().size() > 1);
    }

    private List<String> problems() {
        List<String> problems = new ArrayList<>();
        if (!isConfigured()) {
            return problems;
        }
        add(problems, "ZooKeeper on ", zooKeepers, " enforces nothing; migrate to Matriarch");
        if (isolates()) {
            add(
                    problems,
                    "isolation is off on ",
                    membersWhere(each -> !each.isolates()),
                    "; set matriarch.isolation=true and restart");
            add(
                    problems,
                    "derivable session passwords are accepted on ",
                    membersWhere(each -> hasSecret(each) && each.secrets().contains(ZOOKEEPER)),
                    "; once all members have the secret, remove 'zookeeper' from " + SECRET_FILE
                            + " and do a rolling restart");
        }
        add(
                problems,
                "there is no session secret on ",
                membersWhere(each -> !hasSecret(each)),
                ", so anyone can derive a session's password; set " + SECRET_FILE
                        + " (docs/reference/isolation.md has the steps)");
        reported.values().stream()
                .map(each -> each.secrets().get(0))
                .distinct()
                .forEach(first -> add(
                        problems,
                        "the session passwords from "
                                + String.join(
                                        ", ",
                                        membersWhere(
                                                each -> each.secrets().get(0).equals(first))) + " are not accepted on ",
                        membersWhere(each -> !each.secrets().contains(first)),
                        ", so those clients cannot fail over there; give all members the same " + SECRET_FILE
                                + " and finish the rolling restart"));
        return problems;
    }

    private static void add(List<String> problems, String before, List<String> members, String after) {
        if (!members.isEmpty()) {
            problems.add(before + String.join(", ", members) + after);
        }
    }

    private List<String> membersWhere(Predicate<Protection> condition) {
        return reported.entrySet().stream()
                .filter(entry -> condition.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Adds the field {@code protection}, unless no member has either setting. */
    void writeTo(ObjectNode status) {
        if (isConfigured()) {
            List<String> problems = problems();
            ObjectNode node = status.putObject("protection")
                    .put("state", !problems.isEmpty() ? "incomplete" : unknown.isEmpty() ? "complete" : "unknown")
                    .put("isolation", isolates())
                    .put("derivablePasswords", isDerivable())
                    .put("summary", summary());
            problems.forEach(node.putArray("problems")::add);
            unknown.forEach(node.putArray("unknown")::add);
        }
    }
}
