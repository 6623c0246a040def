package io.matriarch.admin.status;

import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The health summary of an ensemble, shown at the top of a console page.
 *
 * @param say the headline
 * @param means a sentence with details or consequences
 * @param level {@code warn} if an operator should investigate, {@code bad} if clients are not served, null if healthy
 */
record HealthSummary(String say, String means, @Nullable String level) {
    private static final List<String> NUMBERS = List.of(
            "no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve");

    static HealthSummary of(EnsembleReport ensemble, FaultTolerance tolerance, List<String> concerns) {
        if (ensemble.isUnreachable()) {
            int asked = ensemble.servers().size();
            return new HealthSummary(
                    "No server responds.",
                    capital(number(asked)) + (asked == 1 ? " server was" : " servers were") + " queried.",
                    "bad");
        }
        String separate = ensemble.whyNotOneEnsemble();
        if (separate != null) {
            return new HealthSummary("Not one ensemble.", capital(separate) + ".", "bad");
        } else if (ensemble.isStandalone()) {
            return new HealthSummary(
                    concerns.isEmpty() ? "Healthy." : "Needs attention.",
                    "This is a standalone server, with no fault tolerance.",
                    concerns.isEmpty() ? null : "warn");
        }
        ServerReport leader = ensemble.leader();
        boolean isLed = leader != null || ensemble.isLedByAnother();
        if (isLed && hasUnknownMembers(ensemble)) {
            return partial(ensemble, concerns);
        }
        return leader == null ? leaderless(ensemble, tolerance) : led(ensemble, leader, tolerance, concerns);
    }

    /** Summarizes the fault tolerance, for the Members view. */
    static HealthSummary ofMembers(EnsembleReport ensemble, FaultTolerance tolerance) {
        String rule = "A write needs " + number(tolerance.needed()) + " of " + number(tolerance.voters()) + " voters.";
        boolean isLed = ensemble.leader() != null || ensemble.isLedByAnother();
        String separate = ensemble.whyNotOneEnsemble();
        if (separate != null) {
            return new HealthSummary("The fault tolerance is unknown.", capital(separate) + ".", "bad");
        } else if (isLed && (ensemble.configuration() == null || hasUnknownMembers(ensemble))) {
            return new HealthSummary(
                    "The fault tolerance is unknown.",
                    unqueried(ensemble) + (ensemble.configuration() == null ? "" : " " + rule),
                    null);
        } else if (!isLed && !ensemble.isStandalone() && ensemble.configuration() == null) {
            return new HealthSummary("No responding server has a leader.", "The membership is unknown.", "bad");
        } else if (tolerance.mayFail() >= 0) {
            boolean isReduced = tolerance.mayFail() < tolerance.voters() - tolerance.needed();
            return new HealthSummary(capital(spare(tolerance)) + ".", rule, isReduced ? "warn" : null);
        }
        return isLed
                ? new HealthSummary("Too few voters respond.", rule, "warn")
                : new HealthSummary("Writes are not possible.", rule, "bad");
    }

    /** Summarizes an ensemble that has a leader, and members whose client addresses are unknown. Those members are not a fault. */
    private static HealthSummary partial(EnsembleReport ensemble, List<String> concerns) {
        ServerReport leader = ensemble.leader();
        ServerReport follower = ensemble.followerReportingLeader();
        String leads = leader != null
                ? capital(leader.name()) + " leads. "
                : follower != null ? "Server " + follower.leader() + " leads. " : "There is a leader. ";
        boolean hasProblem = concerns.size() > ensemble.describeUnqueried().size();
        return new HealthSummary(
                hasProblem ? "Needs attention." : "Serving.", leads + unqueried(ensemble), hasProblem ? "warn" : null);
    }

    /** Returns whether the ensemble has members whose client addresses are unknown, or whether even their number is unknown. */
    static boolean hasUnknownMembers(EnsembleReport ensemble) {
        return ensemble.lacksAddresses()
                && (ensemble.configuration() != null || !(ensemble.isStandalone() || ensemble.isUnreachable()));
    }

    static String unqueried(EnsembleReport ensemble) {
        if (ensemble.configuration() == null) {
            return "The other members are unknown.";
        }
        int count = ensemble.unqueriedCount();
        return count == 1
                ? "The client address of one member is unknown."
                : "The client addresses of " + number(count) + " members are unknown.";
    }

    private static HealthSummary leaderless(EnsembleReport ensemble, FaultTolerance tolerance) {
        ServerReport follower = ensemble.followerReportingLeader();
        if (follower != null || ensemble.isLedByAnother()) {
            String who = follower == null ? "The leader" : "Server " + follower.leader() + " leads but";
            return new HealthSummary(who + " was not reached.", "The state of the leader is unknown.", "warn");
        }
        long there = ensemble.servers().stream()
                .filter(server -> server.failure() == null && ensemble.isVoter(server))
                .count();
        String means = capital(number(there)) + " of " + number(tolerance.voters()) + " voters "
                + (there == 1 ? "is" : "are") + " reachable, and " + number(tolerance.needed())
                + (tolerance.needed() == 1 ? " is" : " are") + " needed.";
        return ensemble.couldSilentServersBeQuorum() && there < tolerance.needed()
                ? new HealthSummary("No responding server has a leader.", means, "bad")
                : new HealthSummary("No leader: writes are not possible.", means, "bad");
    }

    private static HealthSummary led(
            EnsembleReport ensemble, ServerReport leader, FaultTolerance tolerance, List<String> concerns) {
        List<ServerReport> silent = ensemble.servers().stream()
                .filter(server -> server.failure() != null && ensemble.isMember(server))
                .toList();
        boolean isKnown = ensemble.configuration() != null;
        String spare = isKnown ? spare(tolerance) : "the membership is unknown";
        if (!silent.isEmpty()) {
            String names = silent.stream().map(ServerReport::name).collect(Collectors.joining(", "));
            return new HealthSummary(
                    capital(names) + (silent.size() == 1 ? " does not respond." : " do not respond."),
                    capital(leader.name()) + " leads, and " + spare + ".",
                    "warn");
        }
        return new HealthSummary(
                !concerns.isEmpty() ? "Needs attention." : isKnown ? "Healthy." : "Serving.",
                capital(leader.name()) + " leads, and " + spare + ".",
                concerns.isEmpty() ? null : "warn");
    }

    /** Describes the fault tolerance, such as "the ensemble tolerates the failure of two of five voters". */
    static String spare(FaultTolerance tolerance) {
        int spare = tolerance.mayFail();
        if (spare <= 0) {
            return "no voter failure can be tolerated";
        }
        boolean isWhole = spare == tolerance.voters() - tolerance.needed();
        return isWhole
                ? "the ensemble tolerates the failure of " + number(spare) + " of " + number(tolerance.voters())
                        + " voters"
                : "the ensemble tolerates " + number(spare) + (spare == 1 ? " more failure" : " more failures");
    }

    static String number(long count) {
        return count >= 0 && count < NUMBERS.size() ? NUMBERS.get((int) count) : Long.toString(count);
    }

    static String capital(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }
}
