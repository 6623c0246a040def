package io.matriarch.core.zab.role;

import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Membership;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import org.jspecify.annotations.Nullable;

/**
 * Determines how a learner reacts to a newly committed configuration. It may have to change its role or switch to another leader, which
 * needs no election if a leader was designated (ZAB-14, ELECTION-4.4).
 *
 * <p>Create an instance before the commit, and call {@link #end} after it.
 */
public final class ConfigurationActivation {
    private final EffectSink out;
    private final Membership membership;
    private final ServerId leader;
    private final RoleExit exit;
    private final Configuration before;

    /** Captures the committed configuration. {@code leader} is the current leader. */
    public ConfigurationActivation(ZabContext zab, ServerId leader, RoleExit exit) {
        this.out = zab.out();
        this.membership = zab.membership();
        this.leader = leader;
        this.exit = exit;
        this.before = zab.membership().committed();
    }

    /** Ends the role if a newly committed configuration requires it. {@code designated} is the designated leader, or null. */
    public void end(@Nullable ServerId designated) {
        Configuration now = membership.committed();
        if (now.version() == before.version()) {
            return;
        }
        out.trace(
                new TraceEvent.ConfigurationAgreed(now.version(), now.members().size()));
        if (now.equalsIgnoringVersion(before)) {
            return;
        }
        ServerId next = designated != null ? designated : before.keepsAsVoter(leader, now) ? leader : null;
        String version = "configuration " + new Zxid(now.version());
        if (next == null) {
            exit.because(version + " does not list server " + leader + " as a voter at the same address");
        } else if (!next.equals(leader)) {
            exit.toward(next, version + " transfers leadership to server " + next);
        } else if (before.isObserver(membership.self()) != now.isObserver(membership.self())) {
            exit.toward(next, version + " changes this server's role");
        }
    }

    /** Gives the initial configuration, of version 0, the version (epoch, 0) of the first leader (ELECTION-4.4). */
    public static void labelFirst(ZabContext zab, long epoch) {
        boolean isFirst = zab.membership().lastSeen().version() == 0;
        if (zab.configurations().mayChange() && isFirst) {
            Configuration first = zab.membership().committed();
            zab.configurations().see(first.withVersion(Zxid.of(epoch, 0).value()));
        }
    }

    /** Commits the leader's last seen configuration, which a quorum has acknowledged with NEWLEADER (ZAB-14). */
    public static void complete(ZabContext zab, Configuration before, RoleExit exit) {
        Configuration next = zab.membership().lastSeen();
        if (zab.configurations().mayChange() && zab.configurations().commit(next)) {
            zab.history().showConfig(zab.now());
        }
        Configuration now = zab.membership().committed();
        if (now.version() == before.version()) {
            return;
        }
        zab.out()
                .trace(new TraceEvent.ConfigurationAgreed(
                        now.version(), now.members().size()));
        if (!before.keepsAsVoter(zab.self(), now)) {
            exit.because("configuration " + new Zxid(now.version())
                    + " does not list this server as a voter at the same address");
        }
    }
}
