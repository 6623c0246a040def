package io.matriarch.provision.ensemble;

import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.admin.report.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * The servers, by whether they enforce the current isolation policy. Each reports its own setting, so the result does not depend on the
 * directory. A server counts as enforcing only after a sync, which makes it apply the policy.
 *
 * @param unchecked the reason for each server that is down or does not report its setting
 * @param failures the reason for each serving server whose sync has failed
 */
public record Enforcement(
        List<String> enforcing, List<String> ignoring, List<String> unchecked, List<String> failures) {
    static final String HOW_TO_ENABLE =
            "To enable it, follow \"Enabling isolation on a running ensemble\" in docs/reference/isolation.md.";

    public static Enforcement of(ManagedEnsemble ensemble, StepRunner runner) throws InterruptedException {
        return of(new PolicyAccess(ensemble, runner));
    }

    public static Enforcement of(PolicyAccess access) throws InterruptedException {
        EnsembleReport report = access.query();
        Enforcement found = new Enforcement(
                new ArrayList<>(), new ArrayList<>(), new ArrayList<>(report.describeUnqueried()), new ArrayList<>());
        for (ServerReport server : report.servers()) {
            String host = server.address().host();
            ServerReport.Protection protection = server.protection();
            if (!server.isServing()) {
                if (report.isMember(server)) {
                    found.unchecked.add(host + (server.failure() == null ? " is not serving" : " does not respond"));
                }
            } else if (protection != null && protection.isolates()) {
                found.sync(access, server);
            } else if (protection != null
                    || server.standing() != null
                    || !server.version().contains("-matriarch-")) {
                found.ignoring.add(host);
            } else {
                found.unchecked.add(host + " does not report its settings (4lw.commands.whitelist needs peer)");
            }
        }
        return found;
    }

    private void sync(PolicyAccess access, ServerReport server) throws InterruptedException {
        String failure;
        try {
            failure = access.runner()
                    .inSession(server.address(), access.network().access(), client -> {
                        client.sync("/");
                        return null;
                    });
        } catch (OperationException e) {
            failure = String.valueOf(e.getMessage());
        }
        if (failure == null) {
            enforcing.add(server.address().host());
        } else {
            failures.add(failure);
        }
    }

    /** Waits until each serving server has applied the stored policy. */
    static Enforcement await(PolicyAccess access) throws OperationException, InterruptedException {
        AtomicReference<Enforcement> last = new AtomicReference<>();
        try {
            access.runner().await("the servers to apply the stored change", () -> {
                Enforcement now = of(access);
                last.set(now);
                return now.failures.isEmpty() ? null : String.join("; ", now.failures);
            });
        } catch (OperationException e) {
            throw new OperationException(Outcome.UNKNOWN, String.valueOf(e.getMessage()), e);
        }
        return Objects.requireNonNull(last.get());
    }

    /** Returns the outcome of the check that every server enforces the policy. */
    public Outcome outcome() {
        return Outcome.of(ignoring.isEmpty()).andCheck(gaps().isEmpty() ? Outcome.DONE : Outcome.UNKNOWN);
    }

    /** Returns the reason for each server about which nothing is known. */
    public List<String> gaps() {
        return Stream.concat(unchecked.stream(), failures.stream()).toList();
    }

    /** Returns whether isolation is off on all servers that could be checked. */
    public boolean isOff() {
        return enforcing.isEmpty() && failures.isEmpty() && !ignoring.isEmpty();
    }

    /** Names the servers that ignore the policy. */
    String describeIgnoring() {
        return "the isolation policy is not enforced on " + String.join(", ", ignoring);
    }

    public void warnIfIgnored(StepRunner runner) {
        if (!ignoring.isEmpty()) {
            runner.report("Warning: " + describeIgnoring()
                    + ". Private subtrees, grants, roles and revocations have no effect"
                    + " there, and only the ACL of each znode protects it. " + HOW_TO_ENABLE);
        }
    }

    /** Records that the stored {@code change} is not done if a server ignores it. */
    public void omitIfIgnored(StepRunner runner, String change) {
        if (!ignoring.isEmpty()) {
            runner.omit(Outcome.NOT_DONE, change + " is stored, but " + describeIgnoring() + ". " + HOW_TO_ENABLE);
        }
    }

    /** Records what is missing until the stored {@code change}, which takes access away, is in effect on every server. */
    public void requireEverywhere(StepRunner runner, String change) {
        omitIfIgnored(runner, change);
        if (!gaps().isEmpty()) {
            runner.omit(
                    Outcome.UNKNOWN,
                    change + " is stored, but not confirmed on every server: " + String.join("; ", gaps())
                            + ". A server applies it before it rejoins the ensemble. Until then, a server that is cut off may answer reads."
                            + " Run the command again to confirm it.");
        }
    }
}
