package io.matriarch.server.link;

import io.matriarch.wire.election.HostPort;
import io.matriarch.wire.election.Notification;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The results of the latest attempts to reach one port of another server. Times are monotonic, in nanoseconds. Core thread only. */
public final class Contact {
    /** An address or connection that has not responded for this long is reported. */
    static final long RESPONSE_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);

    private final Map<HostPort, Obstacle> obstacles = new LinkedHashMap<>();
    private List<HostPort> dialled = List.of();
    private boolean isDialling;
    private long dialledNanos;
    private boolean isQuiet;
    private long quietNanos;
    private @Nullable String reached;
    private @Nullable Notification word;
    private List<HostPort> claimed = List.of();

    /** Records the start of a connection attempt to {@code addresses}. */
    public void dialling(long now, List<HostPort> addresses) {
        isDialling = true;
        dialledNanos = now;
        dialled = addresses;
        obstacles.keySet().retainAll(addresses);
    }

    /** Records that the attempt has finished or was canceled. */
    public void dialled() {
        isDialling = false;
    }

    /** Records a failure to use {@code address}. */
    public void failed(HostPort address, Obstacle obstacle) {
        obstacles.put(address, obstacle);
        isQuiet = false;
    }

    /** Records that the connection to {@code address} closed before any message, unless another failure is already recorded. */
    public void hungUp(HostPort address) {
        isQuiet = false;
        obstacles.putIfAbsent(
                address,
                new Obstacle(Obstacle.Kind.HUNG_UP, address + " accepts connections and closes them immediately"));
    }

    /** Records a new connection to {@code address}, on which nothing has been received yet. */
    public void connected(long now, HostPort address, @Nullable String remoteHost) {
        isDialling = false;
        reached = remoteHost;
        // Connection failures no longer apply. Other failures do, because the connection may still prove unusable.
        obstacles.values().removeIf(obstacle -> obstacle.kind().compareTo(Obstacle.Kind.HUNG_UP) < 0);
        awaitWord(now);
    }

    /** Starts waiting for the first message on an inbound or outbound connection. */
    public void awaitWord(long now) {
        if (!isQuiet) {
            isQuiet = true;
            quietNanos = now;
        }
    }

    /** Records a message from the other server. {@code notification} is null on a quorum port. */
    public void heard(@Nullable Notification notification) {
        isDialling = false;
        isQuiet = false;
        obstacles.clear();
        word = notification;
    }

    /** Records the addresses that the other server advertises. */
    public void claims(List<HostPort> addresses) {
        claimed = addresses;
    }

    /** Returns the addresses that the other server last advertised, or an empty list. */
    public List<HostPort> claimed() {
        return claimed;
    }

    /** Returns the last notification received, or null. */
    public @Nullable Notification word() {
        return word;
    }

    /** Returns the remote IP address of the last connection, or null. */
    public @Nullable String reached() {
        return reached;
    }

    /** Returns the current connectivity problem, or null if none is known. */
    public @Nullable Obstacle obstacle(long now) {
        if (isDialling && obstacles.size() < dialled.size() && now - dialledNanos > RESPONSE_TIMEOUT_NANOS) {
            return new Obstacle(Obstacle.Kind.NO_ANSWER, named(dialled) + " does not answer");
        } else if (!obstacles.isEmpty()) {
            Obstacle.Kind kind = obstacles.values().iterator().next().kind();
            String text =
                    obstacles.values().stream().map(Obstacle::text).distinct().collect(Collectors.joining(" and "));
            return new Obstacle(kind, text);
        } else if (isQuiet && now - quietNanos > RESPONSE_TIMEOUT_NANOS) {
            return new Obstacle(Obstacle.Kind.SILENT, named(dialled) + " accepts connections but sends nothing");
        }
        return null;
    }

    private static String named(List<HostPort> addresses) {
        return addresses.stream().map(HostPort::toString).collect(Collectors.joining(" and "));
    }
}
