package io.matriarch.candidate.internal.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.ZKClientConfig;

/** A ZooKeeper client that can find a working server and move to it before its leases end. Thread-safe. */
@SuppressWarnings("try") // ZooKeeper.close throws InterruptedException
public final class LeaseAwareClient extends ZooKeeper {
    private final ConnectionAttempts attempts;
    private final ProbeFactory probes;

    /** Creates a client with a temporary session, and with the settings and credentials of this one. */
    interface ProbeFactory {
        ZooKeeper newClient(HostProvider hosts) throws IOException;
    }

    LeaseAwareClient(
            String servers,
            int timeoutMillis,
            Watcher watcher,
            ConnectionAttempts attempts,
            ZKClientConfig settings,
            ProbeFactory probes)
            throws IOException {
        super(servers, timeoutMillis, watcher, false, attempts, settings);
        this.attempts = attempts;
        this.probes = probes;
    }

    /** Records when the session's leases end without another confirmation, by {@link System#nanoTime}. */
    public void leasesEndAt(long nanos) {
        attempts.leasesEndAt(this, nanos);
    }

    /** The server of the connection or of the last attempt. */
    public Optional<InetSocketAddress> server() {
        return Optional.ofNullable(attempts.current());
    }

    /** Tries a write through the next server on a temporary session, and reports that server if it commits. Blocks. */
    public void probe(Consumer<InetSocketAddress> onCommit) {
        InetSocketAddress server = attempts.other();
        if (server.isUnresolved()) {
            return;
        }
        try (ZooKeeper temporary = probes.newClient(
                new ServerRotation(List.of(server), host -> new InetAddress[] {server.getAddress()}))) {
            try {
                temporary.multi(List.of(Op.check("/", -1)));
            } catch (KeeperException.NoAuthException | KeeperException.NoNodeException e) {
                // A failed transaction is committed too.
            }
            onCommit.accept(server);
        } catch (IOException | KeeperException e) {
            // This server is no better.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Closes the connection, and resumes the session on {@code server}. Does not block. */
    public void moveTo(InetSocketAddress server) throws ReflectiveOperationException {
        attempts.prefer(server);
        ClientInternals.timeOutConnection(this);
    }
}
