package io.matriarch.sim.net;

/** The callbacks for one end of a stream. They are scheduled in virtual time and never called from within {@link Stream#send}. */
public interface StreamEnd {
    /** Receives the next message. Messages arrive in order, without duplicates or gaps. */
    void received(Object message);

    /** Called when the other side closed or crashed, or the network broke the stream. No further messages arrive. */
    void closed(String reason);

    /** Returns whether this end has stopped reading, so that the other side's {@link SendBuffer} does not drain. */
    default boolean isFull() {
        return false;
    }
}
