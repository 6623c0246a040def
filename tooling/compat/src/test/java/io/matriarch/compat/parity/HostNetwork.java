package io.matriarch.compat.parity;

import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The network of one trial. Each host is a network namespace, and the generator's own namespace is their router. Clients reach a host
 * directly. Packets between hosts pass {@code link_emulator.c}. Host H of network N has the addresses 10.N.H.*. Thread-safe.
 */
public final class HostNetwork implements AutoCloseable {
    static final int MAX_HOSTS = 8;

    /** The kernel removes a namespace some time after its deletion, so a number is not used again soon. */
    private static final AtomicInteger CREATED = new AtomicInteger();

    private final int number = CREATED.getAndIncrement() % 250 + 1;
    private final int latencyMillis;
    private final ChildProcess emulator;
    private final Map<Integer, Integer> lastAddressBytes = new ConcurrentHashMap<>();
    private final List<String> formerAddresses = new ArrayList<>();
    private final List<Impairment> impairments = new CopyOnWriteArrayList<>();
    private volatile long lastChangeNanos = System.nanoTime();

    /**
     * A fault of the directions that {@code affects} selects by the ids of sender and receiver.
     *
     * @param kbit the bandwidth, or {@link #CUT}
     */
    record Impairment(BiPredicate<Integer, Integer> affects, int kbit, int delayMillis) {
        static final int CUT = -1;
    }

    HostNetwork(Path emulatorProgram, int latencyMillis) {
        this.latencyMillis = latencyMillis;
        emulator = ProcessCommand.of(emulatorProgram.toString(), "links" + number)
                .separateErrors()
                .start();
        emulator.awaitLine("ready");
        ip(
                "link set links" + number + " txqueuelen 10000 up",
                "route add default dev links" + number + " table " + table(),
                "address add " + nameServerAddress() + "/32 dev links" + number);
        configureLinks();
    }

    public static String name(int id) {
        return "zk" + id + ".parity.test";
    }

    public String nameServerAddress() {
        return "10." + number + ".0.53";
    }

    /** Creates a host, unless it exists. */
    synchronized void addHost(int id) {
        if (lastAddressBytes.putIfAbsent(id, 1) != null) {
            return;
        }
        String host = namespace(id);
        ip(
                "netns add " + host,
                "link add " + host + " type veth peer name eth0 netns " + host,
                "address add " + subnet(id) + "254/24 dev " + host,
                "link set " + host + " up",
                "rule add iif " + host + " priority " + table() + " lookup " + table());
        ipOn(
                id,
                "link set lo up",
                "link set eth0 up",
                "address add " + address(id).getHostAddress() + "/32 dev eth0",
                defaultRoute(id));
    }

    Set<Integer> hosts() {
        return Set.copyOf(lastAddressBytes.keySet());
    }

    /** Returns the current address with the host's name, so that no client needs a lookup. */
    InetAddress address(int id) {
        try {
            byte last = lastAddressBytes.getOrDefault(id, 1).byteValue();
            return InetAddress.getByAddress(name(id), new byte[] {10, (byte) number, (byte) id, last});
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Packets from other servers to the old address are dropped, but clients get an error. A client chooses its next address 100 ms after
     * a disconnect, so it would otherwise hang for 10 s or not at all, depending on how soon the process exits after closing its ports.
     */
    synchronized void changeAddress(int id) {
        int old = lastAddressBytes.get(id);
        formerAddresses.add(subnet(id) + old);
        ip("rule add iif lo to " + subnet(id) + old + " priority " + table() + " unreachable");
        ipOn(id, "address add " + subnet(id) + (old + 1) + "/32 dev eth0");
        lastAddressBytes.put(id, old + 1);
        ipOn(id, "address del " + subnet(id) + old + "/32 dev eth0", defaultRoute(id));
    }

    /** Returns the words that run a command on a host. */
    List<String> wrapper(int id) {
        return List.of("nsenter", "--net=/run/netns/" + namespace(id));
    }

    /** Destroys the sockets with which a host is connected to a peer. Data in flight to the host is lost, and the peer gets a reset. */
    void resetConnections(int id, int peer) {
        ProcessCommand.of("ss", "--kill", "--tcp", "--numeric", "dst", subnet(peer) + "0/24")
                .wrappedIn(wrapper(id))
                .run()
                .checked();
    }

    void impair(Impairment impairment) {
        lastChangeNanos = System.nanoTime();
        impairments.add(impairment);
        configureLinks();
    }

    void repair(Impairment impairment) {
        lastChangeNanos = System.nanoTime();
        impairments.remove(impairment);
        configureLinks();
    }

    /** Returns whether no link was impaired or repaired since then. */
    public boolean isUnchangedSince(long nanos) {
        return lastChangeNanos - nanos < 0;
    }

    /** Returns whether packets are dropped in either direction. */
    boolean isCut(int one, int other) {
        return impairments.stream()
                .anyMatch(fault -> fault.kbit() == Impairment.CUT
                        && (fault.affects().test(one, other) || fault.affects().test(other, one)));
    }

    @Override
    public synchronized void close() {
        emulator.close();
        formerAddresses.forEach(address -> ip("rule del iif lo to " + address));
        ip(hosts().stream()
                .map(this::namespace)
                .flatMap(host -> Stream.of("rule del iif " + host, "link del " + host, "netns del " + host))
                .toArray(String[]::new));
    }

    private synchronized void configureLinks() {
        StringBuilder lines = new StringBuilder();
        for (int from = 1; from <= MAX_HOSTS; from++) {
            for (int to = 1; to <= MAX_HOSTS; to++) {
                int kbit = 0;
                int delayMillis = latencyMillis;
                for (Impairment fault : impairments) {
                    if (fault.affects().test(from, to)) {
                        kbit = kbit == 0 ? fault.kbit() : Math.min(kbit, fault.kbit());
                        delayMillis += fault.delayMillis();
                    }
                }
                lines.append(from + " " + to + " " + delayMillis + " " + kbit + "\n");
            }
        }
        try {
            emulator.input().append(lines).flush();
        } catch (IOException e) {
            throw new UncheckedIOException("the link emulator has exited", e);
        }
    }

    private String defaultRoute(int id) {
        return "route replace default via " + subnet(id) + "254 dev eth0 onlink";
    }

    private String subnet(int id) {
        return "10." + number + "." + id + ".";
    }

    private String namespace(int id) {
        return "net" + number + "host" + id;
    }

    private int table() {
        return 1000 + number;
    }

    private static void ip(String... commands) {
        batch(commands).run().checked();
    }

    private void ipOn(int id, String... commands) {
        batch(commands).wrappedIn(wrapper(id)).run().checked();
    }

    private static ProcessCommand batch(String... commands) {
        return ProcessCommand.of("sh", "-c", "printf '%s\\n' \"$@\" | ip -batch -", "sh")
                .arguments(commands);
    }
}
