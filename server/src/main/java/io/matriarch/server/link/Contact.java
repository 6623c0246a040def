package io.matriarch.server.link;

import io.matriarch.wire.election.HostPort;
import io.matriarch.wire.election.Notification;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How the latest attempts to talk to one port of another server went. Times are monotonic, in nanoseconds. For the core thread
 * only.
 */
public final class Contact {
    /** An address, or a connection, that is silent for longer is worth a word. */
    static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);

    private final Map<HostPort, Obstacle> obstacles = new LinkedHashMap<>();
    private List<HostPort> dialled = List.of();
    private boolean isDialling;
    private long dialledNanos;
    private boolean isQuiet;
    private long quietNanos;
    private @Nullable String reached;
    private @Nullable Notification word;
    private List<HostPort> claimed = List.of();

    /** A dial to {@code addresses} begins. */
    public void dialling(long now, List<HostPort> addresses) {
        isDialling = true;
        dialledNanos = now;
        dialled = addresses;
        obstacles.keySet().retainAll(addresses);
    }

    /** The dial is over, or was given up. */
    public void dialled() {
        isDialling = false;
    }

    /** {@code address} could not be used. */
    public void failed(HostPort address, Obstacle obstacle) {
        obstacles.put(address, obstacle);
        isQuiet = false;
    }

    /** The connection to {@code address} ended before a word, if nothing worse is known of it. */
    public void hungUp(HostPort address) {
        isQuiet = false;
        obstacles.putIfAbsent(
                address, new Obstacle(Obstacle.Kind.HUNG_UP, address
                        + " accepts connections and closes them immediately"));
    }

    /** There is a connection to {@code address}, on which nothing was heard yet. */
    public void connected(long now, HostPort address, @Nullable String remoteHost) {
        isDialling = false;
        reached = remoteHost;
        // What was wrong before a connection came about is over; whether one is of use is not known yet.
        obstacles.values().removeIf(obstacle -> obstacle.kind().compareTo(Obstacle.Kind.HUNG_UP) < 0);
        awaitWord(now);
    }

    /** A connection is in use, whoever dialled; a first word is to come. */
    public void awaitWord(long now) {
        if (!isQuiet) {
            isQuiet = true;
            quietNanos = now;
        }
    }

    /** The other server spoke; {@code notification} is null on a quorum port. */
    public void heard(@Nullable Notification notification) {
        isDialling = false;
        isQuiet = false;
        obstacles.clear();
        word = notification;
    }

    /** The other server says that these are its own addresses. */
    public void claims(List<HostPort> addresses) {
        claimed = addresses;
    }

    /** What it said last of its own addresses; empty if it never did. */
    public List<HostPort> claimed() {
        return claimed;
    }

    /** Its last notification; null if none was heard. */
    public @Nullable Notification word() {
        return word;
    }

    /** The address at the other end of the last connection, as digits; null if there was none. */
    public @Nullable String reached() {
        return reached;
    }

    /** What is in the way now; null if nothing is, as far as is known. */
    public @Nullable Obstacle obstacle(long now) {
        if (isDialling && obstacles.size() < dialled.size() && now - dialledNanos > PATIENCE_NANOS) {
            return new Obstacle(Obstacle.Kind.NO_ANSWER, named(dialled) + " does not answer");
        } else if (!obstacles.isEmpty()) {
            Obstacle.Kind kind = obstacles.values().iterator().next().kind();
            String text =
                    obstacles.values().stream().map(Obstacle::text).distinct().collect(Collectors.joining(" and "));
            return new Obstacle(kind, text);
        } else if (isQuiet && now - quietNanos > PATIENCE_NANOS) {
            return new Obstacle(Obstacle.Kind.SILENT, named(dialled) + " accepts connections but sends nothing");
        }
        return null;
    }

    private static String named(List<HostPort> addresses) {
        return addresses.stream().map(HostPort::toString).collect(Collectors.joining(" and "));
    }
}
