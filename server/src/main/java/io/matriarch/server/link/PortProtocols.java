package io.matriarch.server.link;

import io.matriarch.core.port.TraceEvent;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Consumer;

/** Knows which protocols belong on one port, and warns of all others with advice that fits the port. Event loop only. */
public final class PortProtocols {
    /** The protocol that a port serves. */
    public enum Service {
        CLIENTS,
        ELECTION,
        QUORUM,
        HTTP
    }

    /** A rate-limited log, such as {@link EventQueue#traceLimited}. */
    @FunctionalInterface
    public interface Log {
        /** Logs {@code event}, unless too many lines had this {@code kind} or {@code subject}. */
        void traceLimited(Object kind, Object subject, TraceEvent event);
    }

    private final String name;
    private final Service service;
    private final Log log;

    /** @param name the port's name in log lines, such as "quorum port" */
    public PortProtocols(String name, Service service, Log log) {
        this.name = name;
        this.service = service;
        this.log = log;
    }

    /** Closes {@code channel} if it starts with a foreign protocol other than TLS. Call it before any other handler is added. */
    public void checkBeforeTls(Channel channel) {
        channel.pipeline().addLast(new ProtocolCheck(this, true, protocol -> {}));
    }

    /** Closes {@code channel} if its plaintext is a foreign protocol, and calls {@code rejected}. Call it once the TLS gate is passed. */
    public void checkAfterTls(Channel channel, Consumer<Protocol> rejected) {
        channel.pipeline().addLast(new ProtocolCheck(this, false, rejected));
    }

    /** Returns whether plaintext in {@code protocol} is certainly not meant for this port. */
    public boolean isForeign(Protocol protocol) {
        return protocol != Protocol.UNKNOWN
                && !switch (service) {
                    case CLIENTS -> protocol == Protocol.CLIENT;
                    case ELECTION -> protocol == Protocol.ELECTION;
                    case QUORUM -> protocol == Protocol.QUORUM || protocol == Protocol.SERVER_SASL;
                    case HTTP -> protocol == Protocol.HTTP || protocol == Protocol.TEXT;
                };
    }

    /** Returns whether the port's TLS gate explains to a caller in {@code protocol} how to enable TLS. */
    boolean isExplainedByGate(Protocol protocol) {
        return service != Service.HTTP && protocol != Protocol.UNKNOWN && !isForeign(protocol);
    }

    /** Warns that {@code host} sent {@code protocol}. */
    public void warn(String host, Protocol protocol) {
        warn(host, protocol, false);
    }

    /** Warns that the remote end of {@code channel} sent {@code protocol}. */
    public void warn(Channel channel, Protocol protocol, boolean lacksTls) {
        String host = channel.remoteAddress() instanceof InetSocketAddress remote
                ? remote.getAddress().getHostAddress()
                : "an unknown address";
        warn(host, protocol, lacksTls);
    }

    private void warn(String host, Protocol protocol, boolean lacksTls) {
        String text = "a connection from " + host + " to the " + name + " sent " + protocol.description() + "; "
                + advice(protocol, lacksTls);
        TraceEvent.Topic topic = switch (service) {
            case ELECTION -> TraceEvent.Topic.ELECTION;
            case QUORUM -> TraceEvent.Topic.ZAB;
            case CLIENTS, HTTP -> TraceEvent.Topic.SESSION;
        };
        log.traceLimited(this, List.of(host, protocol), new TraceEvent.Warning(topic, text));
    }

    private String advice(Protocol protocol, boolean lacksTls) {
        String wrongAddress = "correct the address that the sender uses";
        return switch (protocol) {
            case CLIENT -> "connect the client to clientPort or secureClientPort";
            case WORD ->
                service != Service.CLIENTS
                        ? "send it to clientPort, or with TLS to secureClientPort"
                        : lacksTls
                                ? "it is plaintext, but this port requires TLS. Use TLS, or clientPort if this server has one"
                                : "no such command exists; check its spelling";
            case ELECTION, QUORUM, SERVER_SASL ->
                "correct this server's line in the sender's configuration: the order is"
                        + " host:quorumPort:electionPort;clientPort";
            case TLS -> "this port is plaintext. " + tlsAdvice();
            case HTTP ->
                service == Service.HTTP
                        ? "it is plaintext, but this port requires TLS. Use https://"
                        : "send HTTP requests to the admin port or the metrics port instead";
            case HTTP2 ->
                service == Service.HTTP
                        ? "this port serves only HTTP/1. Use that, or " + wrongAddress
                        : "no port of this server serves that protocol, so " + wrongAddress;
            case PROXY_V1, PROXY_V2 ->
                "this server does not support it. Turn it off in the load balancer, also for health checks";
            case RMI -> "connect the tool to the JVM's JMX port, com.sun.management.jmxremote.port";
            case KAFKA -> "connect Kafka clients to a broker, not to the ensemble";
            case SSH, REDIS, POSTGRESQL, TELNET -> "unless it is a port scan, " + wrongAddress;
            case TEXT, UNKNOWN ->
                (lacksTls ? "this port requires TLS. Unless" : "unless") + " it is a port scan, " + wrongAddress;
        };
    }

    private String tlsAdvice() {
        return switch (service) {
            case CLIENTS -> "Connect the client to secureClientPort, or set client.portUnification=true";
            case ELECTION, QUORUM ->
                "If the sender is a server, set sslQuorum to the same value on both. Clients and probes need another port";
            case HTTP -> "Use http://, or enable TLS for this port";
        };
    }
}
