package io.matriarch.server.tls;

import io.matriarch.core.quorum.MemberAddress;
import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.link.AddressBook;
import io.matriarch.server.link.Gate;
import io.matriarch.server.link.NameLookup;
import io.matriarch.server.link.RepeatedWarnings;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ImmediateExecutor;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/**
 * TLS on the election and quorum ports (ELECTION-1.9, ZAB-2.2). DNS lookups and the expensive steps of outgoing handshakes run on dedicated
 * threads. Call its methods only on the core thread.
 */
public final class PeerTls implements Gate {
    private final QuorumTls config;
    private final PeerHostnameVerifier names;
    private final Handshakes handshakes;
    private final AddressBook book;

    /**
     * Creates the gate, with the keys of {@code context}.
     *
     * @param lookup has the members' last known reverse DNS names, which the gate also accepts
     * @param handshakeTimeoutMillis the handshake timeout
     */
    public PeerTls(
            TlsContext context,
            EventLoop loop,
            AddressBook book,
            NameLookup lookup,
            RepeatedWarnings warnings,
            int handshakeTimeoutMillis) {
        this.config = context.config();
        this.book = book;
        this.names = new PeerHostnameVerifier(config, book, lookup);
        if (config.allowsReverseLookup() && (config.verifiesServers() || config.verifiesClients())) {
            lookup.keepReverseNames();
        }
        this.handshakes = new Handshakes(context, loop, warnings, handshakeTimeoutMillis, null, 0);
    }

    /** Stops the background threads. */
    public void close() {
        handshakes.close();
    }

    /**
     * Runs the handshake on the event loop. A server that only requests a connection back closes right after its initial message. Netty
     * would discard that message if the connection closed while another thread was running a handshake step.
     */
    @Override
    public void accepted(Channel channel, Passage passage) {
        accepted(channel, passage, shown -> false);
    }

    /** Skips host name verification for a trusted certificate that {@code needsNoHost}. */
    void accepted(Channel channel, Passage passage, Predicate<X509Certificate> needsNoHost) {
        accepted(channel, ImmediateExecutor.INSTANCE, passage, needsNoHost);
    }

    @Override
    public void acceptedToStay(Channel channel, Passage passage) {
        acceptedToStay(channel, passage, shown -> false);
    }

    /** Skips host name verification for a trusted certificate that {@code needsNoHost}. */
    void acceptedToStay(Channel channel, Passage passage, Predicate<X509Certificate> needsNoHost) {
        accepted(channel, handshakes.threads(), passage, needsNoHost);
    }

    private void accepted(Channel channel, Executor steps, Passage passage, Predicate<X509Certificate> needsNoHost) {
        RemoteEndpoint caller = new RemoteEndpoint(
                "a server at " + Handshakes.hostOf(channel),
                true,
                config.isUnified()
                        ? "keep portUnification enabled until that server has sslQuorum=true"
                        : "set sslQuorum=true on that server, and portUnification=true on this server until then",
                shown -> needsNoHost.test(shown)
                        ? null
                        : names.verifyIncoming(shown, (InetSocketAddress) channel.remoteAddress()));
        handshakes.accept(channel, config.isUnified(), steps, caller, passage);
    }

    @Override
    public void dialled(Channel channel, HostPort address, Passage passage) {
        if (!config.isSpoken()) {
            passage.ready();
            return;
        }
        RemoteEndpoint server = new RemoteEndpoint(
                address.toString(),
                PeerHostnameVerifier.isAddress(address.host()),
                "set portUnification=true on that server before you set sslQuorum=true on this server",
                shown -> names.verifyOutgoing(shown, address, (InetSocketAddress) channel.remoteAddress()));
        handshakes.begin(channel, address.host(), sessionPort(address), server, passage);
    }

    /** The JDK caches sessions by host and port. A member's ports use the same keys, so they share the entry of its election port. */
    private int sessionPort(HostPort address) {
        for (ServerId sid : book.sids()) {
            for (MemberAddress each : Objects.requireNonNull(book.member(sid)).addresses()) {
                if (each.quorumPort() == address.port() && each.host().equals(address.host())) {
                    return each.electionPort();
                }
            }
        }
        return address.port();
    }
}
