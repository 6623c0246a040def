package io.matriarch.backup.history;

import io.matriarch.candidate.internal.znode.ProcessIdentity;
import io.matriarch.candidate.internal.znode.ZnodeNaming;
import io.matriarch.server.history.SessionEvent;
import io.matriarch.server.history.SessionEvent.Kind;
import io.matriarch.server.history.SessionHistory;
import io.matriarch.server.history.SessionHistory.Ephemeral;
import io.matriarch.server.history.SessionHistory.Mark;
import io.matriarch.server.history.SessionHistory.State;
import io.matriarch.wire.ZnodePath;
import io.matriarch.wire.text.Hex;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Draws conclusions from the facts about a session: its state, the cause of its end, and what is unknown. */
public final class SessionExplanation {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd HH:mm:ss.SSS 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private final SessionLookup.Result result;
    private final SessionHistory history;
    private final List<Ephemeral> ephemerals;

    public SessionExplanation(SessionLookup.Result result) {
        this.result = result;
        this.history = result.history();
        this.ephemerals = Objects.requireNonNullElse(history.ephemerals(), List.of());
    }

    /** Whether any source has a trace of the session. */
    public boolean isFound() {
        return history.state() == State.ALIVE
                || history.ended() != null
                || history.opened() != null
                || history.lastWrite() != null
                || !result.clients().isEmpty()
                || !result.events().isEmpty()
                || result.connection() != null;
    }

    /** A local session is in no log, so only its connection shows that it is alive. */
    public State state() {
        return result.connection() == null ? history.state() : State.ALIVE;
    }

    public String answer() {
        Mark ended = history.ended();
        String when = ended == null ? "" : " at " + time(ended.timeMillis());
        return "Session " + Hex.of(result.session())
                + switch (state()) {
                    case ALIVE ->
                        result.isCurrent()
                                ? " is alive."
                                : " was alive at zxid " + history.searchedTo()
                                        + ", where the files end. No server with a quorum confirmed it.";
                    case CLOSED ->
                        isClosedAfterDisconnect()
                                ? " was closed" + when + ", after it had lost its connection."
                                : " was closed by its client" + when + ".";
                    case EXPIRED -> " expired" + when + ".";
                    case ABSENT -> isFound() ? " has ended, at an unknown time." : " was not found.";
                    case UNKNOWN -> " may or may not be alive: the files are incomplete.";
                };
    }

    private Optional<SessionEvent> latest(Kind kind) {
        return result.events().stream().filter(event -> event.kind() == kind).reduce((older, newer) -> newer);
    }

    /** A later write, or surviving the timeout, shows that the client came back. */
    private boolean isClosedAfterDisconnect() {
        Mark ended = history.ended();
        Mark write = history.lastWrite();
        SessionEvent lost = latest(Kind.DISCONNECTED).orElse(null);
        return ended != null
                && lost != null
                && ended.timeMillis() - lost.timeMillis() <= history.timeoutMillis()
                && (write == null || write.timeMillis() <= lost.timeMillis());
    }

    /** Describes the connections that servers remember. An expiry is omitted if it only repeats a disconnect. */
    public List<String> connections() {
        Map<List<String>, String> lines = new LinkedHashMap<>();
        for (SessionEvent event : result.events()) {
            if (event.kind() != Kind.TIMED_OUT) {
                String when =
                        event.kind() == Kind.DISCONNECTED ? " ended at " + time(event.timeMillis()) : ", at the expiry";
                lines.putIfAbsent(
                        List.of(event.client(), event.connection()),
                        event.client() + " to server " + event.server() + when + ": " + event.connection());
            }
        }
        return Stream.concat(lines.values().stream(), Stream.ofNullable(result.connection()))
                .toList();
    }

    public List<String> cause() {
        SessionEvent timedOut = latest(Kind.TIMED_OUT).orElse(null);
        if (state() == State.EXPIRED && timedOut != null) {
            return List.of(
                    "The leader, server " + timedOut.server() + ", received no heartbeat within the session timeout.");
        } else if (state() == State.CLOSED && isClosedAfterDisconnect()) {
            return List.of("A close request arrived on another connection: from its last will if the process had died,"
                    + " or from the client if it had reconnected.");
        }
        return switch (state()) {
            case CLOSED -> List.of("The client sent a close request, or its last will did after its process had died.");
            case EXPIRED ->
                List.of(
                        "The leader received no heartbeat within the session timeout, unless an operator closed the session.");
            case ALIVE, ABSENT, UNKNOWN -> List.of();
        };
    }

    public List<String> unknown() {
        List<String> unknown = new ArrayList<>();
        if (state() == State.EXPIRED && latest(Kind.EXPIRED).isEmpty()) {
            unknown.add(
                    "Whether the client crashed, paused or lost its network. Search its log and the servers' logs for "
                            + Hex.of(result.session()) + ".");
        }
        String range = "the transactions from " + history.searchedFrom() + " to " + history.searchedTo();
        if (!isFound()) {
            unknown.add("Whether it ever existed: it is not in " + range
                    + ". Check the ID, or search a backup with --data-dir."
                    + " Local and read-only sessions leave no transactions.");
        } else if (history.ended() == null && state() != State.ALIVE) {
            unknown.add("Its end, which is not in " + range
                    + ". A restore of the whole database ends sessions without a transaction.");
        } else if (history.opened() == null) {
            unknown.add("Its start, which is not in " + range + ".");
        }
        if (isFound() && result.clients().isEmpty() && connections().isEmpty()) {
            unknown.add(
                    "Its client. Only the Matriarch server that it used records it, and only if it wrote something.");
        }
        if (isFound() && history.ephemerals() == null) {
            unknown.add("Its ephemeral znodes.");
        } else if (!ephemerals.isEmpty() && history.timeoutMillis() == 0) {
            unknown.add("Its leaderships, because no snapshot of that time is usable.");
        }
        if (!history.limitation().isEmpty()) {
            unknown.add("Part of the history: " + history.limitation() + ".");
        }
        return unknown;
    }

    /** Returns the znodes that are first in their queue, except in a group, where that means nothing. */
    public List<Ephemeral> leaderships() {
        return ephemerals.stream()
                .filter(each -> each.position() == 1 && !role(each).isEmpty())
                .toList();
    }

    /** Only the name shows which recipe a znode belongs to. Curator and kazoo use the same names for locks and elections. */
    public static String role(Ephemeral first) {
        return ZnodeNaming.of(ZnodePath.nameOf(first.path()))
                .map(naming -> switch (naming) {
                    case CANDIDATE, CURATOR_LATCH, MESOS -> "leader";
                    case CURATOR_MUTEX, KAZOO -> "leader or lock holder";
                    case READ, WRITE, MUTEX, CURATOR_READ, CURATOR_WRITE, CURATOR_LEASE, KAZOO_READ -> "lock holder";
                    case MEMBER -> "";
                })
                .orElse("first in the queue");
    }

    public List<String> processes() {
        return ephemerals.stream()
                .flatMap(each -> ProcessIdentity.inName(ZnodePath.nameOf(each.path())).stream())
                .map(ProcessIdentity::toString)
                .distinct()
                .toList();
    }

    /** Formats a time as all texts about a session do. */
    public static String time(long millis) {
        return TIME.format(Instant.ofEpochMilli(millis));
    }
}
