package io.matriarch.admin.status;

import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import java.util.List;
import java.util.Locale;

/** Formats the first line of the ensemble status: the leader and the number of serving voters. */
public final class Headline {
    private Headline() {}

    public static String of(EnsembleReport ensemble) {
        if (ensemble.isUnreachable()) {
            return "No server responded: the state of the ensemble is unknown";
        } else if (ensemble.isStandalone()) {
            return standalone(ensemble.servers().stream()
                    .filter(ServerReport::isStandalone)
                    .toList());
        } else if (ensemble.whyNotOneEnsemble() != null) {
            return "The servers do not form one ensemble";
        } else if (ensemble.describeRivalLeader() != null) {
            return "The servers do not agree on the leader";
        }
        return capital(leadership(ensemble)) + "; " + service(ensemble);
    }

    private static String standalone(List<ServerReport> alone) {
        return alone.size() == 1
                ? "The server at " + alone.get(0).address() + " is standalone and serving"
                : alone.size() + " standalone servers are serving; they do not form an ensemble";
    }

    private static String leadership(EnsembleReport ensemble) {
        ServerReport leader = ensemble.leader();
        ServerReport follower = ensemble.followerReportingLeader();
        if (leader != null) {
            return leader.name() + " leads epoch " + leader.epoch();
        } else if (follower != null) {
            return "server " + follower.leader() + " leads epoch " + follower.epoch() + ", according to "
                    + follower.name();
        } else if (ensemble.isLedByAnother()) {
            return "the leader was not reached";
        }
        return ensemble.couldSilentServersBeQuorum() ? "no responding server has a leader" : "no leader";
    }

    private static String service(EnsembleReport ensemble) {
        int serving = ensemble.servingVoters().size();
        if (ensemble.configuration() == null) {
            return serving + " of the " + ensemble.voterCount() + " listed voters serving";
        }
        int unasked = ensemble.unqueriedCount();
        int observers = ensemble.configuration().members().size()
                - ensemble.configuration().participants().size();
        return serving + " of " + ensemble.voterCount() + " voters serving"
                + (unasked == 0 ? "" : ", " + unasked + " not queried")
                + (observers == 0 ? "" : ", plus " + observers + (observers == 1 ? " observer" : " observers"));
    }

    private static String capital(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }
}
