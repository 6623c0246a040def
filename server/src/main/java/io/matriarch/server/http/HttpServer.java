package io.matriarch.server.http;

import io.matriarch.server.link.Descriptors;
import io.matriarch.server.link.Gate;
import io.matriarch.server.link.Periodic;
import io.matriarch.server.link.PortProtocols;
import io.matriarch.server.link.Transport;
import io.matriarch.wire.election.HostPort;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Serves any number of HTTP ports on one thread. Methods may be called from any thread. */
public final class HttpServer {
    /** At this limit, the least recently used connection is closed, so that a health check can always connect. */
    static final int MAX_CONNECTIONS = 256;

    private static final int MEMORY_POLL_MILLIS = 500;

    private final Transport transport;
    /** The connections, least recently used first. HTTP thread only. */
    private final Set<HttpConnection> connections = new LinkedHashSet<>();

    private final Descriptors descriptors = Descriptors.ofThisProcess();

    private final RequestBudget requests;
    private final OutputBudget output;
    private final HttpWarnings warnings;

    /** Starts the thread, a daemon called {@code threadName}. Requests may use 1/8 of the heap, and unread responses 1/16. */
    public HttpServer(String threadName) {
        this(
                threadName,
                Runtime.getRuntime().maxMemory() / 8,
                Runtime.getRuntime().maxMemory() / 16);
    }

    /**
     * Starts the thread with explicit memory budgets, which all ports share.
     *
     * @param requestBudgetBytes for request bodies and for what handlers {@linkplain HttpRequest#reserveMemory reserve}
     * @param outputBudgetBytes for responses and events that clients have not read yet
     */
    public HttpServer(String threadName, long requestBudgetBytes, long outputBudgetBytes) {
        this.requests = new RequestBudget(requestBudgetBytes);
        this.output = new OutputBudget(outputBudgetBytes, System::nanoTime);
        this.transport = new Transport(threadName);
        this.warnings = new HttpWarnings(transport.loop());
    }

    /** Makes the memory budgets follow the number of bytes that {@code available} reports. It is polled on the HTTP thread. */
    @SuppressWarnings("FutureReturnValueIgnored") // the budgets stay as they are if a poll fails
    public void followMemory(Supplier<CompletableFuture<Long>> available) {
        Runnable poll = () -> available.get().thenAccept(this::limitMemory);
        transport.loop().execute(poll);
        Periodic.run(transport.loop(), Duration.ofMillis(MEMORY_POLL_MILLIS), poll);
    }

    private void limitMemory(long availableBytes) {
        requests.setLimits(availableBytes / 4, availableBytes);
        output.setLimit(availableBytes / 4);
    }

    /**
     * Starts listening, without retries.
     *
     * @return the bound address; fails with a message that describes the cause
     */
    public CompletableFuture<InetSocketAddress> listen(HttpPort port, HttpHandler handler) {
        CompletableFuture<InetSocketAddress> bound = new CompletableFuture<>();
        // Resolve the host name off the HTTP thread, because the lookup may block.
        CompletableFuture.supplyAsync(() -> new InetSocketAddress(port.host(), port.port()), BlockingWork.THREADS)
                .thenAcceptAsync(address -> bind(port, address, handler, bound), transport.loop())
                .exceptionally(failure -> {
                    bound.completeExceptionally(failure);
                    return null;
                });
        return bound;
    }

    private void bind(
            HttpPort port, InetSocketAddress address, HttpHandler handler, CompletableFuture<InetSocketAddress> bound) {
        String where = port.what() + " " + new HostPort(port.host(), port.port());
        if (address.isUnresolved()) {
            bound.completeExceptionally(new HttpPortException("cannot listen on " + where + ": the host is not known"));
            return;
        }
        ChannelFuture binding = transport.server(accepted(port, handler)).bind(address);
        binding.addListener(done -> {
            if (done.isSuccess()) {
                bound.complete((InetSocketAddress) binding.channel().localAddress());
            } else {
                bound.completeExceptionally(new HttpPortException(
                        "cannot listen on " + where + ": " + done.cause().getMessage()));
            }
        });
    }

    private ChannelInitializer<Channel> accepted(HttpPort port, HttpHandler handler) {
        PortProtocols protocols = new PortProtocols(port.what(), PortProtocols.Service.HTTP, warnings);
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                protocols.checkBeforeTls(channel);
                port.gate().acceptedToStay(channel, new Gate.Passage() {
                    @Override
                    public void ready() {
                        protocols.checkAfterTls(channel, protocol -> {});
                        HttpConnection.begin(HttpServer.this, channel, port.idleMillis(), handler);
                    }

                    @Override
                    public void refused(String why) {
                        // The gate has logged the reason and closes the connection.
                    }
                });
            }
        };
    }

    /** Registers {@code connection}, or marks it as recently used. */
    void used(HttpConnection connection) {
        if (!connection.isOpen()) {
            return;
        }
        boolean isNew = !connections.remove(connection);
        connections.add(connection);
        if (isNew && (connections.size() > MAX_CONNECTIONS || !descriptors.hasRoom())) {
            Iterator<HttpConnection> all = connections.iterator();
            HttpConnection oldest = all.next();
            if (oldest != connection) {
                oldest.close();
            }
        }
    }

    RequestBudget requests() {
        return requests;
    }

    OutputBudget output() {
        return output;
    }

    void left(HttpConnection connection) {
        connections.remove(connection);
    }

    /** Closes all ports and connections and stops the thread. Does not wait. */
    public void close() {
        transport.shutDown();
    }

    /** Waits until the thread has stopped. Must not be called on that thread. */
    public void awaitEnd() {
        transport.awaitEnd();
    }
}
