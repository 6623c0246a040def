package io.matriarch.sim.world;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.wire.Bytes;
import java.util.ArrayDeque;

/** Passes the frames of one client connection to the core. */
final class RequestReader {
    private final SimProcess process;
    private final LinkId id;
    private final ArrayDeque<Bytes> held = new ArrayDeque<>();
    private boolean isPaused;

    RequestReader(SimProcess process, LinkId id) {
        this.process = process;
        this.id = id;
    }

    void received(Object message) {
        if (message instanceof Bytes frame) {
            held.add(frame);
            drain();
        }
    }

    void setPaused(boolean value) {
        isPaused = value;
        process.after(0, this::drain);
    }

    void close() {
        held.clear();
    }

    private void drain() {
        while (!isPaused && !held.isEmpty()) {
            process.deliver(new Event.ClientFrame(id, held.removeFirst()));
        }
    }
}
