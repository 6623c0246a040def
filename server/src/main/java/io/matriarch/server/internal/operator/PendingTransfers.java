package io.matriarch.server.internal.operator;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.server.link.EventQueue;
import io.matriarch.wire.ServerId;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Tracks leadership transfer requests until the core responds. Event loop only. */
public final class PendingTransfers {
    private final EventQueue events;
    private final Map<Long, CompletableFuture<String>> open = new HashMap<>();
    private long lastTicket;

    public PendingTransfers(EventQueue events) {
        this.events = events;
    }

    /** Requests a transfer to {@code server}. The future completes with a line that starts with "done: " or "refused: ". */
    public CompletableFuture<String> request(ServerId server) {
        CompletableFuture<String> answer = new CompletableFuture<>();
        open.put(++lastTicket, answer);
        events.add(new Event.TransferRequested(lastTicket, server));
        return answer;
    }

    public void answered(Effect.TransferAnswered effect) {
        CompletableFuture<String> answer = open.remove(effect.ticket());
        if (answer != null) {
            answer.complete((effect.isDone() ? "done: " : "refused: ") + effect.text() + "\n");
        }
    }
}
