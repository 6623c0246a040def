package io.matriarch.sim.history;

import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.WatchEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Records the requests, replies and watch events of several clients. Thread-safe; each client uses one or two threads. */
public final class ClientHistory {
    private final List<Call> calls = new ArrayList<>();
    private final Map<Integer, List<ClientEvent>> arrivals = new TreeMap<>();
    private long acknowledged;

    /** Records a new connection. The client's earlier pending requests will never get a reply. */
    public synchronized void connected(int client) {
        arrived(client, new ClientEvent.Connected());
    }

    /**
     * Records a request that a client is about to send.
     * @param nanos a time before the first byte is sent
     * @param sync for a read that relies on a sync, the sync sent directly before it
     */
    public Call sent(int client, long sessionId, int xid, Request request, long nanos, @Nullable Call sync) {
        Call call = new Call(client, sessionId, xid, request, nanos, sync);
        sent(call);
        return call;
    }

    /** Records an existing call that a client is about to send. */
    public synchronized void sent(Call call) {
        calls.add(call);
        if (call.request() instanceof Request.SetWatches watches) {
            arrived(call.client(), new ClientEvent.Claimed(watches));
        }
    }

    /** Records a reply. {@code nanos} is a time after its last byte arrived. */
    public synchronized void replied(Call call, Reply reply, long nanos) {
        call.responded(reply, nanos);
        acknowledged += call.isDone() ? 1 : 0;
        arrived(call.client(), new ClientEvent.Answered(call));
    }

    /** Records a watch event. */
    public synchronized void told(int client, long zxid, WatchEvent event) {
        arrived(client, new ClientEvent.Told(zxid, event));
    }

    /** Returns the number of successful calls so far. */
    public synchronized long acknowledged() {
        return acknowledged;
    }

    /** All calls in the order in which they were sent. */
    public synchronized List<Call> calls() {
        return List.copyOf(calls);
    }

    synchronized Map<Integer, List<ClientEvent>> arrivals() {
        Map<Integer, List<ClientEvent>> copy = new TreeMap<>();
        arrivals.forEach((client, list) -> copy.put(client, List.copyOf(list)));
        return copy;
    }

    private void arrived(int client, ClientEvent arrival) {
        arrivals.computeIfAbsent(client, key -> new ArrayList<>()).add(arrival);
    }
}
