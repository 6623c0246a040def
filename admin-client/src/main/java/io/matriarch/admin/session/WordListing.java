package io.matriarch.admin.session;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses {@code cons}, {@code dump} and {@code wchc}, and reads sessions with them from a server whose admin port does not list them. The
 * words have no identities.
 */
public final class WordListing {
    /** Matches a line of {@code cons}: {@code /10.0.0.7:4122[1](queued=0,recved=12,sent=12,sid=0x1000a,lop=PING,est=17,…)}. */
    private static final Pattern CONNECTION =
            Pattern.compile("(?m)^ *[^/\\s]*/(\\S+)\\[\\d+]\\((.*,sid=0x(\\p{XDigit}{1,16}),.*)\\)$");

    private static final Pattern NUMBER = Pattern.compile("(\\w+)=(\\d{1,18})(?:,|$)");
    private static final Pattern SESSION = Pattern.compile("\\t?0x(\\p{XDigit}{1,16})(:|\\t\\d+ms)?");
    private static final Pattern EPHEMERAL_COUNT = Pattern.compile("(?m)^zk_ephemerals_count\\t(\\d{1,18})$");
    private static final Pattern NODE_COUNT = Pattern.compile("(?m)^Node count: (\\d{1,18})$");

    /** ZooKeeper copies and prints every path for {@code dump}. This many fit the limit for the response to a word. */
    private static final int MAX_DUMPED = 50_000;

    /** A line of {@code cons} that has a session. {@code numbers} are its fields with a whole number. */
    public record Connection(String address, long sessionId, Map<String, Long> numbers) {
        /** Returns -1 if the field is missing. */
        public long number(String name) {
            return numbers.getOrDefault(name, -1L);
        }
    }

    private WordListing() {}

    /** Lists the sessions that are connected to {@code server}. */
    static List<SessionRow> connections(Network network, Address server) throws IOException {
        return parseConnections(FourLetterWord.send(network, server, "cons")).stream()
                .map(one -> new SessionRow(
                        one.sessionId(),
                        null,
                        new SessionRow.Client(one.address(), server.toString(), one.number("est"), null, null)))
                .toList();
    }

    /** Parses the response to {@code cons}. */
    public static List<Connection> parseConnections(String response) {
        List<Connection> connections = new ArrayList<>();
        for (Matcher line = CONNECTION.matcher(response); line.find(); ) {
            Map<String, Long> numbers = new HashMap<>();
            NUMBER.matcher(line.group(2))
                    .results()
                    .forEach(field -> numbers.put(field.group(1), Long.parseLong(field.group(2))));
            connections.add(new Connection(line.group(1), Long.parseUnsignedLong(line.group(3), 16), numbers));
        }
        return connections;
    }

    /** Returns the number of ephemeral znodes of every session. Only a ZooKeeper server's {@code dump} is certain to have all of them. */
    static Map<Long, Long> ephemerals(Network network, Address zooKeeper) throws IOException {
        if (count(network, zooKeeper, "srvr", NODE_COUNT) > MAX_DUMPED
                && count(network, zooKeeper, "mntr", EPHEMERAL_COUNT) > MAX_DUMPED) {
            throw new IOException("it has more than " + MAX_DUMPED
                    + " ephemeral znodes, and ZooKeeper counts them only by listing all paths with 'dump'");
        }
        return parseDump(FourLetterWord.send(network, zooKeeper, "dump"));
    }

    private static long count(Network network, Address server, String word, Pattern line) throws IOException {
        Matcher found = line.matcher(FourLetterWord.send(network, server, word));
        if (!found.find()) {
            throw new IOException("its response to '" + word + "' does not count the znodes");
        }
        return Long.parseLong(found.group(1));
    }

    static Map<Long, Long> parseDump(String response) throws IOException {
        // A follower of ZooKeeper 3.4 lists no sessions.
        if (!response.contains("\nSessions with Ephemerals (")
                || !(response.contains("Session Sets (") || response.contains("Global Sessions("))) {
            throw new IOException("its response to 'dump' does not list the sessions");
        }
        Map<Long, Long> counts = new LinkedHashMap<>();
        parsePaths(response).forEach((session, paths) -> counts.put(session, (long) paths.size()));
        return counts;
    }

    /** Returns every session that the response names, with its ephemeral znodes for {@code dump}, or its watches for {@code wchc}. */
    public static Map<Long, List<String>> parsePaths(String response) {
        Map<Long, List<String>> bySession = new LinkedHashMap<>();
        List<String> paths = null;
        for (String line : response.lines().toList()) {
            Matcher session = SESSION.matcher(line);
            if (session.matches()) {
                paths = bySession.computeIfAbsent(Long.parseUnsignedLong(session.group(1), 16), _ -> new ArrayList<>());
            } else if (paths != null && line.startsWith("\t/")) {
                paths.add(line.substring(1));
            } else {
                paths = null;
            }
        }
        return bySession;
    }
}
