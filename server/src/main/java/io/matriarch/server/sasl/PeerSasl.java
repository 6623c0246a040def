package io.matriarch.server.sasl;

import io.matriarch.server.config.QuorumSasl;
import io.matriarch.server.link.AddressBook;
import io.matriarch.server.link.Gate;
import io.matriarch.server.link.Periodic;
import io.matriarch.server.link.RepeatedWarnings;
import io.matriarch.server.link.SilentSoFar;
import io.matriarch.wire.election.HostPort;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * SASL authentication on the election and quorum ports, with DIGEST-MD5 or Kerberos and ZooKeeper's service names. The exchange precedes
 * the first frame or packet. On the election port, it follows the initial message. Steps that can contact a KDC run on dedicated threads.
 * Like a client's connection, a connection between servers is closed when its password is removed from the JAAS file. Call its methods only
 * on the core thread.
 */
public final class PeerSasl implements Gate {
    private static final int THREADS = 4;
    /** The capacity of the task queue. Additional steps fail, which closes their connections. */
    private static final int WAITING = 256;

    private final QuorumSasl config;
    private final RepeatedWarnings warnings;
    private final int timeoutMillis;
    private final AddressBook book;
    private final EventLoop loop;
    private final @Nullable KerberosLogin ownLogin;
    private final @Nullable KerberosKeys keys;
    private final Executor dialling;
    private final Executor accepting;
    private final Map<Channel, PasswordLogin> logins = new LinkedHashMap<>();

    /** The password of an open connection. */
    private record PasswordLogin(QuorumSasl.Password used, boolean isOutgoing) {
        /** An outgoing connection lasts while the file has its password in either section, so that a rotation closes it only once. */
        boolean isWithdrawn(QuorumSasl now) {
            return !Digest.accepts(now.acceptor(), used) && !(isOutgoing && used.equals(now.initiator()));
        }
    }

    /**
     * Creates the gate.
     *
     * @param timeoutMillis the timeout for the other side to complete the exchange
     */
    public PeerSasl(QuorumSasl config, RepeatedWarnings warnings, int timeoutMillis, AddressBook book, EventLoop loop) {
        this.config = config;
        this.warnings = warnings;
        this.timeoutMillis = timeoutMillis;
        this.book = book;
        this.loop = loop;
        this.ownLogin = config.initiator() instanceof QuorumSasl.Ticket ticket ? login(ticket.section()) : null;
        this.keys = config.acceptor() instanceof QuorumSasl.Keys known
                ? new KerberosKeys(known.section(), new KerberosModules(config.reloadable()))
                : null;
        // Use separate pools, so that an unresponsive KDC does not delay incoming connections, which do not need it.
        this.dialling = ownLogin == null ? Runnable::run : threads("matriarch-ticket");
        this.accepting = keys == null ? Runnable::run : threads("matriarch-keys");
        if (config.reloadable() != null) {
            Periodic.run(loop, Duration.ofSeconds(1), this::closeWithdrawn);
        }
    }

    /** Returns the settings with the latest passwords. A reload never changes the mechanisms. */
    private QuorumSasl current() {
        return config.reloadable() == null ? config : config.reloadable().current();
    }

    private KerberosLogin login(String section) {
        return new KerberosLogin(
                section,
                new KerberosModules(config.reloadable()),
                text -> loop.execute(() -> warnings.warn(text)),
                Clock.systemUTC());
    }

    private static Executor threads(String name) {
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                5,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(WAITING),
                new DefaultThreadFactory(name, true));
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    @Override
    public void accepted(Channel channel, Gate.Passage passage) {
        Supplier<AcceptorExchange> dialogues = () -> current().acceptor() instanceof QuorumSasl.Passwords known
                ? Digest.acceptor(Digest.QUORUM, known, Digest::authorize)
                : Kerberos.acceptor(Objects.requireNonNull(keys), Kerberos.members(book.hosts()));
        boolean requires = config.requires();
        channel.pipeline()
                .addLast(new SaslAcceptor(
                        dialogues,
                        accepting,
                        requires,
                        timeoutMillis,
                        withWarnings(channel, passage),
                        used -> track(channel, used, false)));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // nothing depends on the listener's future
    private void track(Channel channel, QuorumSasl.Password used, boolean isOutgoing) {
        logins.put(channel, new PasswordLogin(used, isOutgoing));
        channel.closeFuture().addListener(closed -> logins.remove(channel));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the link reports that it is down
    private void closeWithdrawn() {
        QuorumSasl now = current();
        new LinkedHashMap<>(logins).forEach((channel, login) -> {
            if (login.isWithdrawn(now)) {
                warnings.warn("closed the connection with the server at " + hostOf(channel) + ": its password for user "
                        + login.used.user() + " was removed from the JAAS file");
                channel.close();
            }
        });
    }

    /**
     * Authenticates this server on an outgoing connection. Deviation: it also authenticates to servers outside the configuration, so no
     * data is ever exchanged without authentication.
     */
    @Override
    public void dialled(Channel channel, HostPort address, Gate.Passage passage) {
        if (!config.authenticates()) {
            passage.ready();
            return;
        }
        SaslExchange dialogue;
        if (current().initiator() instanceof QuorumSasl.Password own) {
            dialogue = Digest.initiator(own);
            track(channel, own, true);
        } else {
            dialogue = Kerberos.initiator(
                    (QuorumSasl.Ticket) config.initiator(), Objects.requireNonNull(ownLogin), address.host());
        }
        channel.pipeline()
                .addLast(new SaslInitiator(dialogue, dialling, timeoutMillis, withWarnings(channel, passage)));
    }

    private static String hostOf(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress remote
                ? remote.getAddress().getHostAddress()
                : "an unknown address";
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the result of closing a rejected connection does not matter
    private Gate.Passage withWarnings(Channel channel, Gate.Passage passage) {
        String who = hostOf(channel);
        return new Gate.Passage() {
            @Override
            public void ready() {
                passage.ready();
            }

            @Override
            public void refused(String why) {
                String text = "no SASL with the server at " + who + ": " + why;
                if (!why.equals(SaslStage.HUNG_UP)) {
                    warnings.warn(text);
                } else if (!SilentSoFar.is(channel)) {
                    warnings.warnIfRepeated(text);
                }
                passage.refused(why);
                channel.close();
            }
        };
    }
}
