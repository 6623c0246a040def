package io.matriarch.server.link;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** A resolver whose records a test changes, and which can stop responding. */
public final class ScriptedNames implements NameLookup.Names {
    private final Map<String, List<InetAddress>> records = new ConcurrentHashMap<>();
    private final AtomicInteger blocked = new AtomicInteger();
    private volatile CompletableFuture<Void> responding = CompletableFuture.completedFuture(null);

    /** Replaces the records of {@code host}. Without addresses, it withdraws them. */
    public void set(String host, String... addresses) {
        records.put(
                host,
                Stream.of(addresses)
                        .map(NetUtil::createInetAddressFromIpAddressString)
                        .toList());
    }

    /** Blocks all lookups until {@link #resume}. */
    public void silence() {
        responding = new CompletableFuture<>();
    }

    public void resume() {
        responding.complete(null);
    }

    /** Returns the number of lookups that have been blocked. */
    public int blocked() {
        return blocked.get();
    }

    @Override
    public InetAddress addressOf(String host) throws UnknownHostException {
        return addressesOf(host).get(0);
    }

    @Override
    public List<InetAddress> addressesOf(String host) throws UnknownHostException {
        awaitResponse();
        List<InetAddress> found = records.getOrDefault(host, List.of());
        if (found.isEmpty()) {
            throw new UnknownHostException(host);
        }
        return found;
    }

    @Override
    public String nameOf(InetAddress address) throws UnknownHostException {
        awaitResponse();
        return records.entrySet().stream()
                .filter(record -> record.getValue().contains(address))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow(UnknownHostException::new);
    }

    private void awaitResponse() {
        CompletableFuture<Void> response = responding;
        if (!response.isDone()) {
            blocked.incrementAndGet();
        }
        response.join();
    }
}
