package io.matriarch.sim.world;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.RequestSize;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.check.InvariantViolation;
import io.matriarch.sim.net.SendBuffer;
import io.matriarch.wire.Bytes;
import java.util.ArrayDeque;

/** Passes the frames of one client connection to the core, as the core admits them. */
final class RequestReader {
    /** The admission of the next request. */
    private enum Stage {
        UNANNOUNCED,
        WAITING,
        ADMITTED
    }

    private final SimProcess process;
    private final LinkId id;
    /** The frames and parts of frames that the kernel holds. */
    private final ArrayDeque<Object> unread = new ArrayDeque<>();

    private Stage stage = Stage.UNANNOUNCED;
    private boolean isPaused;

    RequestReader(SimProcess process, LinkId id) {
        this.process = process;
        this.id = id;
    }

    void received(Object message) {
        if (unread.peekLast() instanceof SendBuffer.Part) {
            unread.removeLast();
        }
        unread.add(message);
        read();
    }

    void setPaused(boolean value) {
        isPaused = value;
        process.after(0, this::read);
    }

    void admit() {
        if (stage != Stage.WAITING) {
            throw new InvariantViolation(
                    Invariant.LEDGER_BALANCED, "a request on " + id + " is admitted, but it is " + stage);
        }
        stage = Stage.ADMITTED;
        process.after(0, this::read);
    }

    void close() {
        unread.clear();
    }

    private void read() {
        while (!isPaused && stage != Stage.WAITING && !unread.isEmpty()) {
            if (unread.element() instanceof SendBuffer.Part part) {
                read((Bytes) part.message(), part.receivedBytes());
            } else {
                Bytes frame = (Bytes) unread.element();
                read(frame, frame.length());
            }
        }
    }

    private void read(Bytes frame, int receivedBytes) {
        RequestSize size = RequestSize.of(frame.length(), frame);
        boolean isComplete = receivedBytes == frame.length();
        if (isComplete && (stage == Stage.ADMITTED || process.takeRequestCredit(size.heapBytes()))) {
            stage = Stage.UNANNOUNCED;
            unread.remove();
            process.deliver(new Event.ClientFrame(id, frame));
            return;
        }
        if (stage == Stage.ADMITTED) {
            unread.remove();
        } else {
            stage = Stage.WAITING;
        }
        process.deliver(new Event.RequestArriving(id, size, receivedBytes));
    }
}
