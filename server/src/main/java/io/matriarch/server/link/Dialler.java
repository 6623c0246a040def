package io.matriarch.server.link;

import io.matriarch.wire.election.HostPort;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Connects to a server that may have several addresses. The next address is tried as soon as one fails, or in parallel if one is slow. The
 * first established connection wins, and the others are closed before any data is sent. A connection goes to the last known address
 * of a host, and is closed if {@link NameLookup} finds that address out of date. Core thread only.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the channel is closed even if close fails
public final class Dialler {
    /** The delay before the next address is tried in parallel. A connection within one data center takes far less. */
    static final int HEAD_START_MILLIS = 50;

    /** The interval between lookups while a host does not respond. A pod's old address often drops packets. */
    private static final int RECHECK_MILLIS = 200;

    /** The earliest that a kernel gives up on a connect: Linux with {@code tcp_syn_retries=1}. The usual time is 21 to 127 seconds. */
    private static final long MIN_KERNEL_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final AttributeKey<InetSocketAddress> DIALLED = AttributeKey.valueOf(Dialler.class, "dialled");

    private final Transport transport;
    private final NameLookup names;
    private final int timeoutMillis;

    /** Receives the result of a connection attempt, once, unless the attempt is canceled. */
    public interface Outcome {
        /** Connected to {@code address}. Nothing has been read yet, so a handler that is added now receives every byte. */
        void connected(Channel channel, HostPort address);

        /** Connecting to {@code address} failed. Another address may still succeed. */
        default void tried(HostPort address, Obstacle obstacle) {}

        /** All addresses failed. {@code isRefused} means that every host is up but has the port closed. */
        void failed(String why, boolean isRefused);
    }

    /**
     * Creates the dialer.
     *
     * @param timeoutMillis the connect timeout for each address
     */
    public Dialler(Transport transport, NameLookup names, int timeoutMillis) {
        this.transport = transport;
        this.names = names;
        this.timeoutMillis = timeoutMillis;
    }

    /** Starts connecting to {@code addresses}, in order. */
    public Attempt dial(List<HostPort> addresses, Outcome outcome) {
        Attempt attempt = new Attempt(List.copyOf(addresses), outcome);
        attempt.next();
        return attempt;
    }

    /** One attempt to connect to a server at any of its addresses. */
    public final class Attempt {
        private final List<HostPort> addresses;
        private final Outcome outcome;
        private final List<Channel> dialling = new ArrayList<>();
        private int begun;
        private int failed;
        private boolean isRefused = true;
        private boolean isOver;
        private @Nullable String why;
        private @Nullable ScheduledFuture<?> alarm;

        private Attempt(List<HostPort> addresses, Outcome outcome) {
            this.addresses = addresses;
            this.outcome = outcome;
        }

        /** Cancels the attempt. No further callbacks are made. */
        public void cancel() {
            isOver = true;
            if (alarm != null) {
                alarm.cancel(false);
            }
            dialling.forEach(Channel::close);
        }

        /** Returns whether the attempt has finished or was canceled. */
        public boolean isOver() {
            return isOver;
        }

        private void next() {
            if (isOver || begun == addresses.size()) {
                return;
            }
            HostPort address = addresses.get(begun++);
            if (begun < addresses.size()) {
                if (alarm != null) {
                    alarm.cancel(false);
                }
                alarm = transport.loop().schedule(this::next, HEAD_START_MILLIS, TimeUnit.MILLISECONDS);
            }
            names.resolve(address.host(), new Target(address));
        }

        /** The connection to one of the addresses, which follows its host to a new IP address. */
        private final class Target implements NameLookup.Answer {
            private final HostPort address;
            private @Nullable ChannelFuture latest;

            Target(HostPort address) {
                this.address = address;
            }

            @Override
            public void found(InetAddress found) {
                if (latest == null) {
                    connect(found);
                } else if (!latest.isDone()) {
                    moved(found);
                }
            }

            @Override
            public void failed(String why) {
                if (latest == null) {
                    fail(address, new Obstacle(Obstacle.Kind.UNKNOWN_NAME, why));
                }
            }

            /** Also closes an established connection, because the old address may now belong to another server. */
            @Override
            public void moved(InetAddress found) {
                ChannelFuture outdated = latest;
                if (outdated == null
                        || new InetSocketAddress(found, address.port()).equals(addressOf(outdated.channel()))) {
                    return;
                }
                if (!outdated.isDone()) {
                    connect(found);
                }
                dialling.remove(outdated.channel());
                outdated.channel().close();
            }

            private void connect(InetAddress found) {
                if (isOver) {
                    return;
                }
                Bootstrap bootstrap = transport
                        .client(timeoutMillis, new ChannelInboundHandlerAdapter())
                        .option(ChannelOption.SO_KEEPALIVE, true);
                long startNanos = System.nanoTime();
                ChannelFuture connecting = bootstrap.connect(found, address.port());
                latest = connecting;
                connecting.channel().attr(DIALLED).set(new InetSocketAddress(found, address.port()));
                dialling.add(connecting.channel());
                ScheduledFuture<?> rechecks = transport
                        .loop()
                        .scheduleWithFixedDelay(
                                () -> names.resolve(address.host(), this),
                                RECHECK_MILLIS,
                                RECHECK_MILLIS,
                                TimeUnit.MILLISECONDS);
                connecting.addListener(done -> {
                    rechecks.cancel(false);
                    if (isOver || !connecting.equals(latest)) {
                        connecting.channel().close();
                    } else if (done.isSuccess()) {
                        dialling.remove(connecting.channel());
                        cancel();
                        outcome.connected(connecting.channel(), address);
                    } else {
                        fail(address, obstacle(done.cause(), System.nanoTime() - startNanos, address));
                    }
                });
            }
        }

        private void fail(HostPort address, Obstacle obstacle) {
            if (isOver) {
                return;
            }
            outcome.tried(address, obstacle);
            failed++;
            isRefused &= obstacle.kind() == Obstacle.Kind.REFUSED;
            why = why == null ? obstacle.text() : why + "; " + obstacle.text();
            if (failed == addresses.size()) {
                isOver = true;
                outcome.failed(why, isRefused);
            } else {
                next();
            }
        }
    }

    private static Obstacle obstacle(Throwable failure, long elapsedNanos, HostPort address) {
        if (isRefusal(failure, elapsedNanos)) {
            return new Obstacle(Obstacle.Kind.REFUSED, address + " refuses connections");
        }
        boolean isTimeout = failure instanceof ConnectTimeoutException;
        String why = isTimeout ? " does not answer" : " cannot be reached (" + failure.getMessage() + ")";
        return new Obstacle(Obstacle.Kind.NO_ANSWER, address + why);
    }

    /** Returns the target of {@code channel} before any {@link Route} was applied, or null if this class did not open it. */
    public static @Nullable InetSocketAddress addressOf(Channel channel) {
        return channel.attr(DIALLED).get();
    }

    /**
     * Returns whether a connection failed because the host is up but the port is closed. The JDK reports a refusal and the kernel's connect
     * timeout with the same exception type, and the operating system translates the message. Only the duration distinguishes them.
     *
     * @param elapsedNanos the time from the start of the connect until the failure
     */
    public static boolean isRefusal(Throwable failure, long elapsedNanos) {
        if (!(failure instanceof ConnectException) || failure instanceof ConnectTimeoutException) {
            return false;
        }
        return elapsedNanos < MIN_KERNEL_TIMEOUT_NANOS;
    }
}
