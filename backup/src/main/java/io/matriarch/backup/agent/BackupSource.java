package io.matriarch.backup.agent;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.EnsembleMembers;
import io.matriarch.admin.discovery.LeaseWaitProbe;
import io.matriarch.admin.observer.LeaderSearch;
import io.matriarch.admin.observer.LeaderSearch.Target;
import io.matriarch.admin.observer.QuorumConnector;
import io.matriarch.server.config.ToolConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** Finds the servers to back up. */
public final class BackupSource implements LeaderSearch.Source {
    private final @Nullable Path config;
    private final ToolConfig.@Nullable Observer observer;
    private final List<Address> named;
    private final Network network;
    private final BackupListener listener;

    /**
     * Takes the members from the file {@code config}, or from the {@code named} servers if that is null.
     *
     * @param observer the TLS and SASL settings for quorum ports; null for none
     * @throws BackupException if a file is unusable, because a retry would not help
     */
    public BackupSource(
            @Nullable Path config,
            ToolConfig.@Nullable Observer observer,
            Network network,
            List<Address> named,
            BackupListener listener) {
        this.config = config;
        this.observer = observer;
        this.named = named;
        this.network = network;
        this.listener = listener;
        try {
            if (config != null) {
                find();
            } else {
                QuorumConnector _ = QuorumConnector.of(observer, network);
            }
        } catch (CannotVerifyException e) {
            throw new BackupException(BackupException.Reason.INVALID_CONFIG, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Target find() throws CannotVerifyException {
        return new Target(
                config != null ? EnsembleMembers.read(config, network.access().isSecure()) : members(),
                QuorumConnector.of(observer, network));
    }

    @Override
    public QuorumConnector connector(Target target, boolean diagnoses) {
        QuorumConnector connector = target.connector().withRenewedKeys(observer);
        List<Address> clientPorts =
                named.isEmpty() ? List.copyOf(target.members().clientAddresses().values()) : named;
        return diagnoses ? connector.diagnosing(clientPorts) : connector;
    }

    /** Reads the members with a session, which blocks during the wait after a restore. */
    private EnsembleMembers members() throws CannotVerifyException {
        Future<?> notice = new LeaseWaitProbe(network, named).reportIfSlow(listener::warning);
        try {
            return EnsembleMembers.query(named, network);
        } finally {
            notice.cancel(false);
        }
    }
}
