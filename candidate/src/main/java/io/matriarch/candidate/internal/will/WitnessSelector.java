package io.matriarch.candidate.internal.will;

import io.matriarch.candidate.LastWill;
import io.matriarch.candidate.Witness;
import io.matriarch.candidate.internal.ContainerLifetime;
import io.matriarch.candidate.internal.client.ClientLogin;
import io.matriarch.candidate.internal.client.ClientSettings;
import io.matriarch.candidate.internal.session.Session;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/** Selects the witness of a session: the application's if it supplied one, otherwise the host's service, then the process's own shell. */
public final class WitnessSelector {
    private static final String CONTAINER_ADVICE =
            ", so the kernel kills its own witness too. Run 'matriarch witness' as a sidecar,"
                    + " or use an init process that outlives this process by a second (see docs/guide/last-will.md).";

    private static final int MAX_REPORTED = 100;
    private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

    private @Nullable Supplier<? extends Witness> supplier;
    private boolean isOwnAllowed = true;
    private Consumer<Boolean> listener = hasWill -> {};

    /** Returns the same choice without the listener, which follows one session. */
    public WitnessSelector copy() {
        WitnessSelector copy = new WitnessSelector();
        copy.supplier = supplier;
        copy.isOwnAllowed = isOwnAllowed;
        return copy;
    }

    public void choose(Supplier<? extends Witness> witness) {
        supplier = witness;
    }

    /** Sets whether the process's own witness is used if the host has no witness service. */
    public void allowOwn(boolean value) {
        isOwnAllowed = value;
    }

    /** Sets the listener that is notified when the session gains or loses its last will. */
    public void onChange(Consumer<Boolean> changeListener) {
        listener = changeListener;
    }

    /** Creates the keeper of the last wills for {@code session}. */
    public WillKeeper keeper(Session session, ClientSettings settings, Function<ZooKeeper, LastWill> wills) {
        Consumer<String> warn = supplier != null ? session::warn : text -> warnOnce(session, text);
        return new WillKeeper(
                session, owner -> sources(session.userThreads(), () -> settings.loginOf(owner)), wills, listener, warn);
    }

    /** The default witnesses fail in the same way for every session of the process. */
    private static void warnOnce(Session session, String text) {
        if (REPORTED.size() < MAX_REPORTED && REPORTED.add(text)) {
            session.warn(text);
        }
    }

    /** Returns the sources that are currently available, in order of preference. */
    List<WillKeeper.Source> sources(Executor threads, Supplier<ClientLogin> login) {
        Supplier<? extends Witness> given = supplier;
        if (given != null) {
            return List.of(new WillKeeper.Source("application", given::get, null));
        }
        if (WitnessSocket.isDisabled()) {
            return List.of();
        }
        List<WillKeeper.Source> sources = new ArrayList<>();
        String socket = WitnessSocket.path();
        if (socket != null) {
            sources.add(new WillKeeper.Source("service", () -> WitnessSocket.connect(Path.of(socket), threads), null));
        }
        if (isOwnAllowed) {
            String risk = ContainerLifetime.whyItEndsWithThisProcess()
                    .map(reason -> reason + CONTAINER_ADVICE)
                    .orElse(null);
            sources.add(new WillKeeper.Source("shell", () -> OwnWitness.reserve(login), risk));
        }
        return sources;
    }
}
