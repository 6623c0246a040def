package io.matriarch.backup.recover;

import io.matriarch.backup.recover.Survivor.History;
import io.matriarch.core.quorum.Membership;
import io.matriarch.wire.ServerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Compares the survivors as an election would, and decides whether recovering one of them is safe. */
final class Comparison {
    /** The relation of a survivor's history to that of the server that is being recovered. */
    enum Relation {
        OWN("this server"),
        NEWER("newer"),
        EQUAL("same history"),
        OLDER("older"),
        EMPTY("no data"),
        FORMER("from before an earlier recovery"),
        FOREIGN("another ensemble"),
        UNKNOWN("unknown");

        final String text;

        Relation(String text) {
            this.text = text;
        }
    }

    private final Survivor own;
    private final History ownHistory;
    private final List<Survivor> all = new ArrayList<>();
    private final Membership membership;

    /** Compares {@code own}, whose history must be known, with the {@code others}. */
    Comparison(Survivor own, List<Survivor> others, Membership membership) {
        this.own = own;
        this.ownHistory = Objects.requireNonNull(own.history());
        this.membership = membership;
        all.add(own);
        others.stream().filter(other -> !other.equals(own)).distinct().forEach(all::add);
    }

    /** Returns the survivors, starting with the one that is being recovered. */
    List<Survivor> all() {
        return all;
    }

    Relation relationOf(Survivor survivor) {
        History history = survivor.history();
        if (survivor.equals(own)) {
            return Relation.OWN;
        } else if (history == null) {
            return Relation.UNKNOWN;
        } else if (history.isEmpty()) {
            return Relation.EMPTY;
        } else if (ownHistory.ensemble().isFormerEpoch(history.currentEpoch())) {
            return Relation.FORMER;
        } else if (history.ensemble().conflictsWith(ownHistory.ensemble())) {
            return Relation.FOREIGN;
        }
        int order = History.BY_VOTE.compare(history, ownHistory);
        return order > 0 ? Relation.NEWER : order < 0 ? Relation.OLDER : Relation.EQUAL;
    }

    private boolean isComparable(Survivor survivor) {
        return switch (relationOf(survivor)) {
            case OWN, NEWER, EQUAL, OLDER -> true;
            case EMPTY, FORMER, FOREIGN, UNKNOWN -> false;
        };
    }

    /** Returns the survivor with the newest history. The server that is being recovered wins a tie. */
    Survivor newest() {
        Survivor newest = own;
        for (Survivor survivor : all) {
            if (isComparable(survivor) && History.BY_VOTE.compare(historyOf(survivor), historyOf(newest)) > 0) {
                newest = survivor;
            }
        }
        return newest;
    }

    private static History historyOf(Survivor survivor) {
        return Objects.requireNonNull(survivor.history());
    }

    /** Returns the highest epoch that any survivor knows of. */
    long highestEpoch() {
        return all.stream()
                .map(Survivor::history)
                .filter(Objects::nonNull)
                .mapToLong(History::highestEpoch)
                .max()
                .orElseThrow();
    }

    /** Returns the voters whose history was not compared. */
    List<ServerId> missingVoters() {
        Set<ServerId> present = present();
        return membership.active().voters().stream()
                .filter(sid -> !present.contains(sid))
                .toList();
    }

    /** Whether the missing voters could have committed a write without any survivor. */
    boolean areMissingVotersAQuorum() {
        return membership.isQuorumOfEither(missingVoters()::contains);
    }

    /** Whether the configuration has no other voter, so that it says nothing about the lost ones. */
    boolean isOnlyVoter() {
        return membership.active().voters().equals(Set.of(membership.self()));
    }

    private Set<ServerId> present() {
        return all.stream()
                .filter(this::isComparable)
                .map(Survivor::sid)
                .filter(Objects::nonNull)
                .filter(membership.active()::isVoter)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Refuses if the survivors can elect a leader, which loses nothing. */
    void requireNoQuorum(boolean isForced) throws RefusedException {
        Set<ServerId> present = present();
        if (isOnlyVoter()) {
            if (!isForced) {
                throw new RefusedException(
                        "Server " + own.sid() + " is the only voter in its configuration, so it can start as it is."
                                + " If you removed lost servers from zoo.cfg by hand, add --force, so that"
                                + " their zxids are not used again.");
            }
        } else if (membership.active().isQuorum(present::contains)) {
            throw new RefusedException(
                    "The surviving voters (" + RecoveryText.servers(present) + ") are a quorum, so no recovery is"
                            + " needed and nothing is lost. Start them. If they elect no leader, their logs say why.");
        } else if (!isForced && membership.ofCommitted().isQuorum(present::contains)) {
            throw new RefusedException("The surviving voters (" + RecoveryText.servers(present)
                    + ") are a quorum of the old members, but not of those of an unfinished reconfiguration."
                    + " Start them and the missing voters (" + RecoveryText.servers(missingVoters())
                    + "). If those are lost for good and no leader is elected, add --force.");
        }
    }

    /** Refuses if another survivor has, or may have, a history that the recovery would lose. */
    void requireNewest() throws RefusedException {
        List<String> objections = new ArrayList<>();
        if (!newest().equals(own)) {
            objections.add(
                    "The newest history is that of " + newest().name() + ". Stop that server and recover it instead.");
        }
        for (Survivor survivor : all) {
            Relation relation = relationOf(survivor);
            if (relation == Relation.UNKNOWN) {
                objections.add("Cannot compare " + survivor.name() + ": " + survivor.problem() + ".");
            } else if (relation == Relation.FOREIGN) {
                objections.add("Cannot compare " + survivor.name() + ": it belongs to another ensemble, "
                        + historyOf(survivor).ensemble() + ". Check which one has the data that you want.");
            }
        }
        if (!objections.isEmpty()) {
            throw new RefusedException(
                    String.join("\n", objections) + "\nTo recover server " + own.sid() + " regardless, add --force.");
        }
    }
}
