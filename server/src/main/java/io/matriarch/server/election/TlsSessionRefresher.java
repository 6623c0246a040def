package io.matriarch.server.election;

import io.matriarch.core.port.Event;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.link.AddressBook;
import io.matriarch.server.link.Dialler;
import io.matriarch.server.link.Gate;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a resumable TLS session with each Matriarch voter, so that the handshake with the next leader needs no signatures (ELECTION-1.9).
 * Only the connecting side gets a session ticket, and a follower's quorum port is closed. This server therefore completes a handshake on
 * the voter's election port, and disconnects without a message. A failure only means a full handshake later. Core thread only.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the channel is closed even if close fails
final class TlsSessionRefresher {
    /** Counts from the voter's last notification, so that a refresh does not compete with an election. */
    private static final long FIRST_DELAY_MILLIS = 1_000;

    /** The early repetitions run the code for resumption before a failover needs it. */
    private static final int GROWTH = 4;

    /** Bounds the time without a session after one has expired, or either server has reloaded its keys. */
    private static final long MAX_DELAY_MILLIS = 300_000;

    /** The ticket arrives one round trip after the handshake, and the JDK does not report it. */
    private static final long TICKET_WAIT_MILLIS = 1_000;

    private final EventLoop loop;
    private final Dialler dialler;
    private final AddressBook book;
    private final Gate tls;
    private final Map<ServerId, Future<?>> timers = new HashMap<>();

    TlsSessionRefresher(EventLoop loop, Dialler dialler, AddressBook book, Gate tls) {
        this.loop = loop;
        this.dialler = dialler;
        this.book = book;
        this.tls = tls;
    }

    /** Follows the events of the election port. ZooKeeper servers are left out, because they would log each connection as a warning. */
    void note(Event event) {
        if (event instanceof Event.NotificationReceived heard
                && heard.notification().claim() != null) {
            schedule(heard.from(), FIRST_DELAY_MILLIS);
        } else if (event instanceof Event.ElectionLinkDown down) {
            cancel(down.peer());
        }
    }

    void close() {
        timers.values().forEach(timer -> timer.cancel(false));
        timers.clear();
    }

    private void cancel(ServerId peer) {
        Future<?> timer = timers.remove(peer);
        if (timer != null) {
            timer.cancel(false);
        }
    }

    private void schedule(ServerId peer, long delayMillis) {
        cancel(peer);
        timers.put(peer, loop.schedule(() -> refresh(peer, delayMillis), delayMillis, TimeUnit.MILLISECONDS));
    }

    private void refresh(ServerId peer, long delayMillis) {
        timers.remove(peer);
        schedule(peer, Math.min(MAX_DELAY_MILLIS, GROWTH * delayMillis));
        MemberConfig member = book.member(peer);
        if (member == null || !member.isParticipant()) {
            return;
        }
        dialler.dial(book.electionAddresses(peer), new Dialler.Outcome() {
            @Override
            public void connected(Channel channel, HostPort address) {
                tls.dialled(channel, address, new TicketWait(channel));
            }

            @Override
            public void failed(String why, boolean isRefused) {}
        });
    }

    /** Keeps the connection open for the ticket, and discards anything else. */
    private final class TicketWait extends SimpleChannelInboundHandler<Object> implements Gate.Passage {
        private final Channel channel;

        TicketWait(Channel channel) {
            this.channel = channel;
        }

        @Override
        public void ready() {
            channel.pipeline().addLast(this);
            loop.schedule(() -> channel.close(), TICKET_WAIT_MILLIS, TimeUnit.MILLISECONDS);
        }

        @Override
        public void refused(String why) {}

        @Override
        protected void channelRead0(ChannelHandlerContext context, Object message) {}

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
