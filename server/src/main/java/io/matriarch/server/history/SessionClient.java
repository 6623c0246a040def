package io.matriarch.server.history;

import io.matriarch.wire.Zxid;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * One entry of the session record: the client behind a session's transactions, from one request on.
 *
 * @param after the entry applies to transactions after this zxid
 * @param xid the cxid of the first such transaction
 * @param timeMillis the time of the entry, in milliseconds since the epoch
 * @param address the client's IP address
 * @param users the authenticated users, each as {@code scheme:name}
 */
public record SessionClient(long sessionId, Zxid after, int xid, long timeMillis, String address, List<String> users) {
    private static final int FIXED_FIELDS = 5;
    private static final int HEX = 16;

    /**
     * Returns the entry for a transaction, or null if the transaction precedes all entries.
     *
     * @param entries the entries of the transaction's session, from any number of servers
     * @param cxid the transaction's cxid; 0 for one that no request caused, which gets the session's last known client
     */
    public static @Nullable SessionClient of(List<SessionClient> entries, Zxid zxid, int cxid) {
        SessionClient best = null;
        for (SessionClient entry : entries) {
            // The cxid separates writes that were in flight when the client authenticated.
            boolean applies = zxid.isAfter(entry.after) && (cxid == 0 || entry.xid <= cxid);
            if (applies && (best == null || entry.isLaterThan(best))) {
                best = entry;
            }
        }
        return best;
    }

    private boolean isLaterThan(SessionClient other) {
        return after.equals(other.after) ? xid >= other.xid : after.isAfter(other.after);
    }

    /** Returns the entry as ASCII fields that spaces separate. The last field is a checksum, which reveals a torn line. */
    String line() {
        StringBuilder line = new StringBuilder("0x").append(Long.toHexString(sessionId));
        line.append(" 0x").append(Long.toHexString(after.value())).append(' ').append(xid);
        line.append(' ').append(timeMillis).append(' ').append(address.replace(' ', '_'));
        for (String user : users) {
            line.append(' ')
                    .append(URLEncoder.encode(user, StandardCharsets.UTF_8).replace("%3A", ":"));
        }
        return line + " " + checksum(line.toString());
    }

    /** Returns the entry in {@code line}, or null if the line is damaged. */
    static @Nullable SessionClient parse(String line) {
        int last = line.lastIndexOf(' ');
        if (last < 0 || !line.substring(last + 1).equals(checksum(line.substring(0, last)))) {
            return null;
        }
        String[] fields = line.substring(0, last).split(" ", -1);
        try {
            List<String> users = new ArrayList<>();
            for (int i = FIXED_FIELDS; i < fields.length; i++) {
                users.add(URLDecoder.decode(fields[i], StandardCharsets.UTF_8));
            }
            return new SessionClient(
                    Long.parseUnsignedLong(fields[0].substring(2), HEX),
                    new Zxid(Long.parseUnsignedLong(fields[1].substring(2), HEX)),
                    Integer.parseInt(fields[2]),
                    Long.parseLong(fields[3]),
                    fields[4],
                    List.copyOf(users));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            return null;
        }
    }

    private static String checksum(String text) {
        CRC32 crc = new CRC32();
        crc.update(text.getBytes(StandardCharsets.ISO_8859_1));
        return Long.toHexString(crc.getValue());
    }
}
