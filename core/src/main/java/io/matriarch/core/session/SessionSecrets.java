package io.matriarch.core.session;

import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.quorum.EnsembleSecret;
import io.matriarch.wire.quorum.EnsembleSecret.State;
import java.util.function.Consumer;

/** Holds this server's copy of the {@link EnsembleSecret}, and the passwords that follow from it and from the configuration (ZAB-23). */
public final class SessionSecrets {
    private final SessionPasswords configured;
    private final EffectSink out;

    private Consumer<EnsembleSecret> storage = changed -> {};
    private EnsembleSecret stored = EnsembleSecret.NONE;
    private SessionPasswords passwords;

    public SessionSecrets(SessionPasswords configured, EffectSink out) {
        this.configured = configured;
        this.out = out;
        this.passwords = configured.including(stored);
    }

    /** Starts with the secret from the disk. {@code store} receives each change. */
    public void open(EnsembleSecret recovered, Consumer<EnsembleSecret> store) {
        storage = store;
        stored = recovered;
        passwords = configured.including(recovered);
    }

    /** The passwords that this server issues and accepts now. */
    public SessionPasswords passwords() {
        return passwords;
    }

    /** The secret to pass on to other servers. */
    public EnsembleSecret shared() {
        return configured.restrict(stored);
    }

    /** Gives a new ensemble its secret, unless this server has a secret file. */
    public void create() {
        set(configured.newSecret());
    }

    /** Called on a leader that is about to serve. If no follower has supplied a lost secret, it is replaced. */
    public void established() {
        set(stored.state() == State.LOST ? configured.newSecret() : stored);
    }

    /** Takes from a learner of the same ensemble what this leader has lost or missed. */
    public void merge(EnsembleSecret learner) {
        if (learner.hasValue() && (!stored.hasValue() || learner.equals(stored.retired()))) {
            set(learner);
        }
    }

    /** Takes the secret of {@code leader}, which is {@link EnsembleSecret#NONE} if it has sent none. */
    public void follow(String leader, EnsembleSecret theirs) {
        if (theirs.hasValue()) {
            set(theirs);
        } else {
            retire(leader);
        }
    }

    /** Changes to ZooKeeper's passwords, because {@code server} accepts only those. It accepts them for any session, so nothing is lost. */
    public void retire(String server) {
        if (shared().state() == State.ACTIVE && configured.isGenerated()) {
            out.trace(new TraceEvent.Warning(
                    TraceEvent.Topic.ZAB,
                    "Session passwords can now be derived from session IDs, because " + server
                            + " cannot use the ensemble's session secret. Once all servers run this release, set"
                            + " matriarch.session.secretFile; see 'Session passwords' in docs/reference/isolation.md"));
        }
        set(stored.retired());
    }

    private void set(EnsembleSecret secret) {
        EnsembleSecret next = configured.restrict(secret);
        if (!next.equals(stored)) {
            stored = next;
            passwords = configured.including(next);
            storage.accept(next);
        }
    }
}
