package io.matriarch.compat;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.harness.process.ProcessCommand;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Network namespaces, each a host of its own with one address, joined by a bridge that this process is at too. Who may not make such things
 * has the test skipped. All of it is gone after {@link #close}.
 */
public final class NetworkHosts implements AutoCloseable {
    private static final int COMMAND_SECONDS = 30;

    /** Of this process: tests of several may run side by side on one machine. */
    private static final long OWN = ProcessHandle.current().pid() % 10_000;

    private static final String NETWORK = "10.231." + OWN % 250 + ".";

    private final int count;

    private NetworkHosts(int count) {
        this.count = count;
    }

    /** Makes hosts 1 to {@code count}, fewer than 10. */
    public static NetworkHosts make(int count) {
        NetworkHosts hosts = new NetworkHosts(count);
        hosts.permitted("ip link add " + bridge() + " type bridge");
        hosts.permitted("ip addr add " + NETWORK + "254/24 dev " + bridge());
        hosts.permitted("ip link set " + bridge() + " up");
        for (int id : hosts.ids()) {
            String space = space(id);
            hosts.permitted("ip netns add " + space);
            hosts.permitted("ip link add " + link(id) + " type veth peer name eth0 netns " + space);
            hosts.permitted("ip link set " + link(id) + " master " + bridge() + " up");
            hosts.permitted("ip -n " + space + " addr add " + hosts.address(id) + "/24 dev eth0");
            hosts.permitted("ip -n " + space + " link set eth0 up");
            hosts.permitted("ip -n " + space + " link set lo up");
        }
        return hosts;
    }

    /** The numbers of all. */
    public List<Integer> ids() {
        return IntStream.rangeClosed(1, count).boxed().toList();
    }

    /** The address of one. */
    public String address(int id) {
        return NETWORK + id;
    }

    /** Words that a command is put behind to run on that host, as the process that is started. */
    public List<String> behind(int id) {
        return List.of("ip", "netns", "exec", space(id));
    }

    /**
     * An address by which {@code by} can know {@code of}: datagrams that it sends there come to this process, which can answer from there,
     * and connections go to that host.
     */
    String addressWithEar(int of, int by) {
        String address = NETWORK + (10 * of + by);
        required("ip addr add " + address + "/32 dev " + bridge());
        required("ip -n " + space(of) + " addr add " + address + "/32 dev lo");
        required("ip -n " + space(by) + " route add " + address + " via " + address(of));
        required("ip -n " + space(by) + " route add " + address + " via " + NETWORK + "254 table 100");
        required("ip -n " + space(by) + " rule add to " + address + " ipproto udp lookup 100");
        return address;
    }

    /** From now on nothing that {@code from} sends reaches {@code to}, or no longer. */
    public void cut(int from, int to, boolean isCut) {
        required("ip -n " + space(from) + " route " + (isCut ? "add" : "del") + " blackhole " + address(to) + "/32");
    }

    /** Pulls its plug, or puts it back: neither servers nor clients reach it. */
    public void unplug(int id, boolean isOut) {
        required("ip link set " + link(id) + (isOut ? " down" : " up"));
    }

    /** Has what each sends take longer, and some of it lost; false where the system cannot. */
    public boolean delay(int millis, int lossPercent) {
        return ids().stream()
                .allMatch(id -> run("tc -n " + space(id) + " qdisc replace dev eth0 root netem delay " + millis + "ms "
                                + millis / 4 + "ms loss " + lossPercent + "%")
                        .isEmpty());
    }

    /** Ends {@link #delay}. */
    public void hurry() {
        ids().forEach(id -> required("tc -n " + space(id) + " qdisc del dev eth0 root"));
    }

    @Override
    public void close() {
        for (int id : ids()) {
            run("ip netns del " + space(id));
        }
        run("ip link del " + bridge());
    }

    private static String bridge() {
        return "mf" + OWN;
    }

    private static String link(int id) {
        return "mf" + OWN + "v" + id;
    }

    private static String space(int id) {
        return "mf" + OWN + "-" + id;
    }

    private void permitted(String command) {
        String complaint = run(command);
        if (!complaint.isEmpty()) {
            close();
        }
        assumeTrue(complaint.isEmpty(), "no network namespaces can be made here: " + command + ": " + complaint);
    }

    private static void required(String command) {
        String complaint = run(command);
        if (!complaint.isEmpty()) {
            throw new IllegalStateException(command + ": " + complaint);
        }
    }

    /** What went wrong; empty if nothing did. */
    private static String run(String command) {
        // The namespaces must also be deleted after a timeout has interrupted the test.
        boolean wasInterrupted = Thread.interrupted();
        try {
            ProcessCommand.of(command.split(" "))
                    .run(Duration.ofSeconds(COMMAND_SECONDS))
                    .checked();
            return "";
        } catch (UncheckedIOException | IllegalStateException e) {
            return String.valueOf(e.getMessage());
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
