package io.matriarch.core.zab.role;

import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Membership;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import org.jspecify.annotations.Nullable;

/**
 * What a newly agreed configuration means to a learner: it may have to take another role, or to turn to another leader, and
 * does so without an election where the leader named one (ZAB-14, ELECTION-4.4).
 *
 * <p>Made before the configuration is agreed, ended after.
 */
public final class ConfigurationActivation {
    private final EffectSink out;
    private final Membership membership;
    private final ServerId leader;
    private final RoleExit exit;
    private final Configuration before;

    /** @param leader whom we follow now */
    public ConfigurationActivation(ZabContext zab, ServerId leader, RoleExit exit) {
        this.out = zab.out();
        this.membership = zab.membership();
        this.leader = leader;
        this.exit = exit;
        this.before = zab.membership().committed();
    }

    /** The new configuration is agreed. {@code designated} is whom the leader named; null if it named nobody. */
    public void end(@Nullable ServerId designated) {
        Configuration now = membership.committed();
        if (now.version() == before.version()) {
            return;
        }
        out.trace(
                new TraceEvent.ConfigurationAgreed(now.version(), now.members().size()));
        if (now.isSameBut(before)) {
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

    /** A configuration that no leader has established yet gets its version from the first that does (ELECTION-4.4). */
    public static void labelFirst(ZabContext zab, long epoch) {
        boolean isFirst = zab.membership().lastSeen().version() == 0;
        if (zab.configurations().mayChange() && isFirst) {
            Configuration first = zab.membership().committed();
            zab.configurations().see(first.withVersion(Zxid.of(epoch, 0).value()));
        }
    }

    /** What a leader saw last was carried by its NEWLEADER, which a quorum of it acknowledged: it is agreed (ZAB-14). */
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
            exit.because("configuration " + new Zxid(now.version()) + " does not list this server as a voter at the same address");
        }
    }
}
