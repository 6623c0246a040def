package io.matriarch.harness.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Many clients with one session each, spread over all servers. They disconnect together and reconnect together, along with some new
 * clients.
 */
public final class ReconnectLoad implements AutoCloseable {
    /** One new client connects for this many returning clients. */
    private static final int CLIENTS_PER_NEW_CLIENT = 10;

    private static final int POLL_MILLIS = 20;

    private final Selector selector;
    private final List<ReconnectClient> members = new ArrayList<>();
    private final List<ReconnectClient> newClients = new ArrayList<>();

    /** Creates the clients without connecting them. */
    public ReconnectLoad(List<InetSocketAddress> servers, int size) throws IOException {
        selector = Selector.open();
        for (int i = 0; i < size; i++) {
            members.add(new ReconnectClient(selector, servers, i));
            if (i % CLIENTS_PER_NEW_CLIENT == 0) {
                newClients.add(new ReconnectClient(selector, servers, i / CLIENTS_PER_NEW_CLIENT));
            }
        }
    }

    /**
     * The result of reconnecting all clients at once.
     * @param resumedMillis the time that each client took to resume its session
     * @param openedMillis the time that each new client took to open a session
     * @param lostSessions number of sessions that could not be resumed
     */
    public record Result(List<Double> resumedMillis, List<Double> openedMillis, int lostSessions) {}

    /** Opens the sessions that are resumed later. */
    public void connect(Duration timeout) throws IOException {
        serve(members, timeout);
    }

    /** Disconnects all clients without closing their sessions. */
    public void disconnect() {
        members.forEach(ReconnectClient::disconnect);
    }

    /** Reconnects all clients at once, together with 10% new clients. */
    public Result reconnect(Duration timeout) throws IOException {
        List<ReconnectClient> all = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            if (i % CLIENTS_PER_NEW_CLIENT == 0) {
                all.add(newClients.get(i / CLIENTS_PER_NEW_CLIENT));
            }
            all.add(members.get(i));
        }
        long startNanos = System.nanoTime();
        serve(all, timeout);
        int lost =
                (int) members.stream().filter(ReconnectClient::hasLostSession).count();
        return new Result(millis(members, startNanos), millis(newClients, startNanos), lost);
    }

    private static List<Double> millis(List<ReconnectClient> clients, long sinceNanos) {
        return clients.stream()
                .map(each -> (each.servedNanos() - sinceNanos) / 1e6)
                .toList();
    }

    private void serve(List<ReconnectClient> clients, Duration timeout) throws IOException {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        int served = 0;
        for (ReconnectClient each : clients) {
            each.connect(System.nanoTime());
        }
        while (served < clients.size()) {
            selector.select(POLL_MILLIS);
            for (SelectionKey key : selector.selectedKeys()) {
                served += ((ReconnectClient) key.attachment()).ready() ? 1 : 0;
            }
            selector.selectedKeys().clear();
            long nowNanos = System.nanoTime();
            if (nowNanos > deadlineNanos) {
                throw new IOException(served + " of " + clients.size() + " clients are served after " + timeout);
            }
            clients.forEach(each -> each.timePassed(nowNanos));
        }
    }

    @Override
    public void close() throws IOException {
        members.forEach(ReconnectClient::disconnect);
        newClients.forEach(ReconnectClient::disconnect);
        selector.close();
    }
}
