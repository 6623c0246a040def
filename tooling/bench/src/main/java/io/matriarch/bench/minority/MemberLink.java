package io.matriarch.bench.minority;

import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.harness.proxy.StreamInterceptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/** The proxies through which one member reaches the quorum ports. They limit the traffic from the leader to the member. */
final class MemberLink implements StreamInterceptor, AutoCloseable {
    private static final Pattern SERVER = Pattern.compile("server\\.(\\d+)=[^:]+:(\\d+)");

    private final Bandwidth own = new Bandwidth();
    private final Bandwidth leader;
    private final AtomicLong receivedBytes = new AtomicLong();
    private final List<ClientProxy> proxies = new ArrayList<>();

    /** {@code leader} is the leader's link, which all members share. */
    MemberLink(Bandwidth leader) {
        this.leader = leader;
    }

    /** Returns the configuration with a proxy in place of the quorum port of each other server. */
    String reroute(String config, int ownSid) {
        return SERVER.matcher(config).replaceAll(server -> {
            if (Integer.parseInt(server.group(1)) == ownSid) {
                return server.group();
            }
            ClientProxy proxy = ClientProxy.raw(Integer.parseInt(server.group(2)), () -> this);
            proxies.add(proxy);
            return "server." + server.group(1) + "=" + proxy.connectString();
        });
    }

    Bandwidth bandwidth() {
        return own;
    }

    void breakConnections() {
        proxies.forEach(ClientProxy::breakConnections);
    }

    void resetReceivedBytes() {
        receivedBytes.set(0);
    }

    long receivedBytes() {
        return receivedBytes.get();
    }

    @Override
    public void configure(Socket server) throws IOException {
        // The default buffer grows to megabytes, which would hide the limit from the leader.
        server.setReceiveBufferSize(2 * Bandwidth.MAX_CHUNK_BYTES);
    }

    @Override
    public void copyToClient(InputStream server, OutputStream client) throws IOException {
        byte[] chunk = new byte[Bandwidth.MAX_CHUNK_BYTES];
        while (true) {
            int count = server.read(chunk, 0, Math.min(own.chunkBytes(), leader.chunkBytes()));
            if (count < 0) {
                return;
            }
            WriteSchedule.parkUntil(own.reserve(count, leader.reserve(count, System.nanoTime())));
            client.write(chunk, 0, count);
            receivedBytes.addAndGet(count);
        }
    }

    @Override
    public void close() {
        proxies.forEach(ClientProxy::close);
    }
}
