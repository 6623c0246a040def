package io.matriarch.server.link;

import io.matriarch.wire.election.HostPort;
import io.netty.channel.Channel;

/** A handshake, such as TLS or SASL, that a new connection completes before its protocol starts. Core thread only. */
public interface Gate {
    /** Admits every connection immediately. */
    Gate OPEN = new Gate() {
        @Override
        public void accepted(Channel channel, Passage passage) {
            passage.ready();
        }

        @Override
        public void dialled(Channel channel, HostPort address, Passage passage) {
            passage.ready();
        }
    };

    /** Receives the result of the handshake. Exactly one method is called, once, unless the channel closes first. */
    interface Passage {
        /** The handshake succeeded. Add the protocol's handler at the end of the pipeline now. */
        void ready();

        /** The handshake failed, and the connection will be closed. */
        void refused(String why);
    }

    /** Starts the handshake on an inbound connection. */
    void accepted(Channel channel, Passage passage);

    /**
     * Starts the handshake on an inbound connection whose peer waits for a response. Such a handshake may run off the event loop, where it
     * could otherwise cause a pause that clients notice.
     */
    default void acceptedToStay(Channel channel, Passage passage) {
        accepted(channel, passage);
    }

    /** Starts the handshake on an outbound connection to {@code address}. */
    void dialled(Channel channel, HostPort address, Passage passage);
}
