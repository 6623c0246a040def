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
    private static final int NEW_AMONG = 10;

    private static final int POLL_MILLIS = 20;

    private final Selector selector;
    private final List<ReconnectClient> members = new ArrayList<>();
    private final List<ReconnectClient> newcomers = new ArrayList<>();

    /** Creates the clients without connecting them. */
    public ReconnectLoad(List<InetSocketAddress> servers, int size) throws IOException {
        selector = Selector.open();
        for (int i = 0; i < size; i++) {
            members.add(new ReconnectClient(selector, servers, i));
            if (i % NEW_AMONG == 0) {
                newcomers.add(new ReconnectClient(selector, servers, i / NEW_AMONG));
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
    public void arrive(Duration bound) throws IOException {
        serve(members, bound);
    }

    /** Disconnects all clients without closing their sessions. */
    public void leave() {
        members.forEach(ReconnectClient::disconnect);
    }

    /** Reconnects all clients at once, together with 10% new clients. */
    public Result comeBack(Duration bound) throws IOException {
        List<ReconnectClient> all = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            if (i % NEW_AMONG == 0) {
                all.add(newcomers.get(i / NEW_AMONG));
            }
            all.add(members.get(i));
        }
        long begunNanos = System.nanoTime();
        serve(all, bound);
        int lost =
                (int) members.stream().filter(ReconnectClient::hasLostSession).count();
        return new Result(millis(members, begunNanos), millis(newcomers, begunNanos), lost);
    }

    private static List<Double> millis(List<ReconnectClient> clients, long sinceNanos) {
        return clients.stream()
                .map(each -> (each.servedNanos() - sinceNanos) / 1e6)
                .toList();
    }

    private void serve(List<ReconnectClient> coming, Duration bound) throws IOException {
        long deadlineNanos = System.nanoTime() + bound.toNanos();
        int served = 0;
        for (ReconnectClient each : coming) {
            each.connect(System.nanoTime());
        }
        while (served < coming.size()) {
            selector.select(POLL_MILLIS);
            for (SelectionKey key : selector.selectedKeys()) {
                served += ((ReconnectClient) key.attachment()).ready() ? 1 : 0;
            }
            selector.selectedKeys().clear();
            long nowNanos = System.nanoTime();
            if (nowNanos > deadlineNanos) {
                throw new IOException(served + " of " + coming.size() + " clients are served after " + bound);
            }
            coming.forEach(each -> each.timePassed(nowNanos));
        }
    }

    @Override
    public void close() throws IOException {
        members.forEach(ReconnectClient::disconnect);
        newcomers.forEach(ReconnectClient::disconnect);
        selector.close();
    }
}
