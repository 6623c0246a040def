package io.matriarch.admin.session;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads sessions with four-letter words, from a server whose admin port does not list them. The words have no identities or watches. */
final class WordListing {
    /** Matches a line of {@code cons}: {@code /10.0.0.7:4122[1](queued=0,recved=12,sent=12,sid=0x1000a,lop=PING,est=17,…)}. */
    private static final Pattern CONNECTION =
            Pattern.compile("(?m)^ *[^/\\s]*/(\\S+)\\[\\d+]\\(.*,sid=0x(\\p{XDigit}{1,16}),.*\\best=(\\d{1,18})\\b");

    private static final Pattern SESSION = Pattern.compile("\\t?0x(\\p{XDigit}{1,16})(:|\\t\\d+ms)?");
    private static final Pattern EPHEMERAL_COUNT = Pattern.compile("(?m)^zk_ephemerals_count\\t(\\d{1,18})$");
    private static final Pattern NODE_COUNT = Pattern.compile("(?m)^Node count: (\\d{1,18})$");

    /** ZooKeeper copies and prints every path for {@code dump}. This many fit the limit for the response to a word. */
    private static final int MAX_DUMPED = 50_000;

    private WordListing() {}

    /** Lists the sessions that are connected to {@code server}. */
    static List<SessionRow> connections(Network network, Address server) throws IOException {
        return parseConnections(server.toString(), FourLetterWord.send(network, server, "cons"));
    }

    static List<SessionRow> parseConnections(String server, String response) {
        List<SessionRow> rows = new ArrayList<>();
        for (Matcher line = CONNECTION.matcher(response); line.find(); ) {
            rows.add(new SessionRow(
                    Long.parseUnsignedLong(line.group(2), 16),
                    null,
                    new SessionRow.Client(line.group(1), server, Long.parseLong(line.group(3)), null, null)));
        }
        return rows;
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
        long owner = 0;
        for (String line : response.lines().toList()) {
            Matcher session = SESSION.matcher(line);
            if (session.matches()) {
                owner = Long.parseUnsignedLong(session.group(1), 16);
                counts.putIfAbsent(owner, 0L);
            } else if (line.startsWith("\t/")) {
                counts.merge(owner, 1L, Long::sum);
            }
        }
        return counts;
    }
}
