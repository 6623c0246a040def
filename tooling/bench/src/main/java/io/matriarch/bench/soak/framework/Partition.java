package io.matriarch.bench.soak.framework;

import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.harness.proxy.StreamInterceptor;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Proxies on all links of an ensemble, which can drop the traffic of some servers without closing a connection. Not thread-safe. */
final class Partition implements AutoCloseable {
    private static final Pattern MEMBER = Pattern.compile("server\\.(\\d+)=[^:]+:(\\d+):(\\d+)");

    private record Link(int from, int to) {}

    private final Map<Link, ClientProxy> quorumLinks = new HashMap<>();
    private final Map<Link, ClientProxy> electionLinks = new ConcurrentHashMap<>();
    private final Map<Integer, ClientProxy> clientLinks = new LinkedHashMap<>();
    private final List<ClientProxy> dropping = new ArrayList<>();

    /** Rewrites the configuration of a server that has not started, so that it reaches each peer through its own proxies. */
    void add(ServerProcess server, Path config) throws IOException {

        Files.writeString(config, MEMBER.matcher(Files.readString(config)).replaceAll(member -> {
            Link link = new Link(server.sid(), Integer.parseInt(member.group(1)));
            if (link.from() == link.to()) {
                return member.group();
            }
            ClientProxy quorum = ClientProxy.raw(Integer.parseInt(member.group(2)));
            ClientProxy election = ClientProxy.raw(Integer.parseInt(member.group(3)), () -> greetingOn(link));
            quorumLinks.put(link, quorum);
            electionLinks.put(link, election);
            return "server." + link.to() + "=" + quorum.connectString() + ":" + election.port();
        }));
        clientLinks.put(server.sid(), ClientProxy.raw(server.clientAddress().getPort()));
    }

    private StreamInterceptor greetingOn(Link link) {
        ClientProxy back = Objects.requireNonNull(electionLinks.get(new Link(link.to(), link.from())));
        return new ReturnAddress(back.connectString());
    }

    /** Replaces the address in the first message of an election connection. The receiver would dial it and miss the proxy. */
    private record ReturnAddress(String address) implements StreamInterceptor {
        @Override
        public void copyToServer(InputStream sender, OutputStream receiver) throws IOException {
            DataInputStream in = new DataInputStream(sender);
            long version = in.readLong();
            long sid = in.readLong();
            in.skipNBytes(in.readInt());
            byte[] bytes = address.getBytes(StandardCharsets.US_ASCII);
            byte[] message = new byte[2 * Long.BYTES + Integer.BYTES + bytes.length];
            ByteBuffer.wrap(message)
                    .putLong(version)
                    .putLong(sid)
                    .putInt(bytes.length)
                    .put(bytes);
            receiver.write(message);
            in.transferTo(receiver);
        }
    }

    /** Returns the addresses for clients that {@link #cutFromClients} affects. */
    String connectString() {
        return clientLinks.values().stream().map(ClientProxy::connectString).collect(Collectors.joining(","));
    }

    /** Separates these servers from the others. They still reach one another. */
    void cutFromPeers(List<Integer> sids) {
        for (Map<Link, ClientProxy> links : List.of(quorumLinks, electionLinks)) {
            links.forEach((link, proxy) -> {
                if (sids.contains(link.from()) != sids.contains(link.to())) {
                    drop(proxy);
                }
            });
        }
    }

    void cutFromClients(List<Integer> sids) {
        sids.forEach(sid -> drop(Objects.requireNonNull(clientLinks.get(sid))));
    }

    private void drop(ClientProxy proxy) {
        proxy.dropTraffic();
        dropping.add(proxy);
    }

    void heal() {
        dropping.forEach(ClientProxy::heal);
        dropping.clear();
    }

    @Override
    public void close() {
        quorumLinks.values().forEach(ClientProxy::close);
        electionLinks.values().forEach(ClientProxy::close);
        clientLinks.values().forEach(ClientProxy::close);
    }
}
