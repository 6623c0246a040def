package io.matriarch.core.request.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.RequestSize;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.Server;
import io.matriarch.core.request.TestClient;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ClientRequest;
import io.matriarch.wire.client.Request;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Clients behind a host that announces every request. The server has the buffers of a 128 MB heap with a full tree. */
final class Senders {
    static final int ROUND_MILLIS = 25;
    static final int TIMEOUT_MILLIS = 30_000;

    final Server server = new Server(Server.CONFIG, MemoryBudget.of(25 << 20, 0));
    final HeapLedger ledger = server.database.memory().ledger();
    final List<String> warnings = new ArrayList<>();
    /** Whether writes commit at the end of each round. */
    boolean commits = true;

    long peakBytes;
    private final Map<LinkId, Sender> senders = new LinkedHashMap<>();
    private int seenEffects;

    final class Sender {
        final TestClient client = server.client();
        final Bytes frame;
        int unsent;
        int bytesPerRound = Integer.MAX_VALUE;
        boolean withholdsLastByte;
        boolean reads = true;
        int answered;
        boolean isWaiting;
        boolean isClosed;
        private boolean isPaused;
        private boolean owesWritable;
        private int position;

        Sender(Bytes frame, int requests) {
            this.frame = frame;
            this.unsent = requests;
        }

        private void run() {
            if (reads && owesWritable) {
                owesWritable = false;
                server.clientService.linkWritable(server.now(), client.link);
                takeEffects();
            }
            int left = bytesPerRound;
            int end = frame.length() - (withholdsLastByte ? 1 : 0);
            while (left > 0 && unsent > 0 && position < end && !isWaiting && !isPaused && !isClosed) {
                isWaiting = position == 0;
                int count = isWaiting ? 1 : Math.min(left, end - position);
                position += count;
                left -= count;
                if (position == frame.length()) {
                    position = 0;
                    unsent--;
                    client.frame(frame);
                } else {
                    RequestSize size = RequestSize.of(frame.length(), frame);
                    server.clientService.take(server.now(), new Event.RequestArriving(client.link, size, position));
                }
                takeEffects();
            }
        }
    }

    Senders() {
        server.clientService.serve(server.now(), server);
    }

    /** A write that fails, so that the tree and the limits stay as they are. */
    static Request write(int dataBytes) {
        return new Request.SetData("/absent", Bytes.wrap(new byte[dataBytes]), -1);
    }

    /** Connects a client that sends {@code request} that many times. */
    Sender connect(Request request, int times) {
        return connect(1, request, times).get(0);
    }

    List<Sender> connect(int clients, Request request, int times) {
        Bytes frame = new ClientRequest(1, request.opcode(), request.encode()).encode();
        List<Sender> added = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            Sender sender = new Sender(frame, times);
            sender.client.connect(TIMEOUT_MILLIS);
            server.settle();
            sender.client.connected();
            senders.put(sender.client.link, sender);
            added.add(sender);
        }
        return added;
    }

    /** Leaves no output memory that slow requests could borrow. */
    void fillOutput() {
        ledger.setHostOutputBytes(ledger.spareBytes(0));
    }

    void run(int millis) {
        for (int passed = 0; passed < millis; passed += ROUND_MILLIS) {
            senders.values().forEach(Sender::run);
            if (commits) {
                server.settle();
            }
            server.pass(ROUND_MILLIS);
            takeEffects();
        }
    }

    private void takeEffects() {
        peakBytes = Math.max(peakBytes, server.clientService.requestBytes());
        while (seenEffects < server.effects.size()) {
            Effect effect = server.effects.get(seenEffects++);
            if (effect instanceof Effect.AdmitRequest admit) {
                assertThat(senders.get(admit.link()).isWaiting)
                        .as("admitted once")
                        .isTrue();
                senders.get(admit.link()).isWaiting = false;
            } else if (effect instanceof Effect.SendReply send) {
                senders.get(send.link()).answered++;
            } else if (effect instanceof Effect.CloseLink close) {
                senders.get(close.link()).isClosed = true;
            } else if (effect instanceof Effect.PauseReads pause) {
                senders.get(pause.link()).isPaused = true;
            } else if (effect instanceof Effect.ResumeReads resume) {
                senders.get(resume.link()).isPaused = false;
            } else if (effect instanceof Effect.AwaitWritable await) {
                senders.get(await.link()).owesWritable = true;
            } else if (effect instanceof Effect.Trace trace && trace.event() instanceof TraceEvent.Warning warning) {
                warnings.add(warning.text());
            }
        }
    }
}
