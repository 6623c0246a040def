package io.matriarch.core.peer;

import io.matriarch.core.election.Vote;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.zab.role.Snapshots;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import net.bytebuddy.asm.Advice;

/** Defects of roles that are more than another answer: code that {@code io.matriarch.sim.Defect} puts into methods. */
@SuppressWarnings("UnusedVariable") // what is assigned is an argument or the answer of the method
public final class PeerDefects {
    private PeerDefects() {}

    /** In Peer.step: a leader takes a snapshot before its history is agreed. */
    public static final class SnapshotWhenElected {
        @Advice.OnMethodEnter
        static boolean begin(@Advice.FieldValue("roles") RoleChanges roles) {
            return roles.role().state() == PeerState.LEADING;
        }

        @Advice.OnMethodExit
        static void end(
                @Advice.Enter boolean hasLed,
                @Advice.FieldValue("roles") RoleChanges roles,
                @Advice.FieldValue("snapshots") Snapshots snapshots) {
            if (!hasLed && roles.role().state() == PeerState.LEADING) {
                snapshots.begin();
            }
        }
    }

    /** In JoinTimeout.standardMillis. */
    public static final class Stubborn {
        @Advice.OnMethodExit
        static void end(@Advice.Return(readOnly = false) long budgetMillis) {
            budgetMillis *= 20;
        }
    }

    /** In Following.notified and Leading.notified: members are taken over from notifications there too. */
    public static final class AdoptsAlways {
        @Advice.OnMethodEnter
        static void begin(@Advice.FieldValue("zab") ZabContext zab, @Advice.Argument(2) Notification n) {
            NotifiedConfiguration.adopt(zab, n, zab.guard().provenance().ensemble());
        }
    }

    /** In ToldConfiguration.adopt: members change also where they may not. */
    public static final class AdoptsWhereFixed {
        @Advice.OnMethodEnter(suppress = MalformedException.class)
        static void begin(@Advice.Argument(0) ZabContext zab, @Advice.Argument(1) Notification n) {
            String text = n.config();
            if (text != null
                    && Configuration.versionIn(text)
                            > zab.membership().committed().version()) {
                zab.configurations().commit(Configuration.parse(text));
            }
        }
    }

    /** In ToldConfiguration.adopt: what cannot be read stops the server. */
    public static final class FailsOnBadText {
        @Advice.OnMethodEnter
        static void begin(@Advice.Argument(0) ZabContext zab, @Advice.Argument(1) Notification n) {
            String text = n.config();
            if (text != null
                    && zab.configurations().mayChange()
                    && Configuration.versionIn(text)
                            > zab.membership().committed().version()) {
                Configuration.parse(text);
            }
        }
    }

    /** In Looking.ownVote: what is applied counts, not what is logged. */
    public static final class VotesForWhatIsApplied {
        @Advice.OnMethodExit
        static void end(@Advice.FieldValue("zab") ZabContext zab, @Advice.Return(readOnly = false) Vote own) {
            if (!zab.isObserver() && zab.history().isTrusted()) {
                own = new Vote(own.leader(), zab.history().tree().lastApplied(), own.peerEpoch());
            }
        }
    }
}
