package io.matriarch.harness.ensemble;

import java.util.Optional;

/**
 * The status that a server reports in response to {@code srvr}.
 * @param mode standalone, leader, follower, observer or read-only
 * @param zxid the last processed transaction
 */
public record ServerStatus(String mode, long zxid) {
    private static final String MODE = "Mode: ";
    private static final String ZXID = "Zxid: 0x";

    /** Returns whether the server is a leader. */
    public boolean isLeader() {
        return mode.equals("leader");
    }

    /** Returns whether the server is a follower. */
    public boolean isFollower() {
        return mode.equals("follower");
    }

    /** Parses a {@code srvr} response. Returns empty if the server is not serving. */
    public static Optional<ServerStatus> parse(String srvr) {
        String mode = null;
        long zxid = -1;
        for (String line : srvr.split("\n")) {
            if (line.startsWith(MODE)) {
                mode = line.substring(MODE.length()).trim();
            } else if (line.startsWith(ZXID)) {
                zxid = Long.parseUnsignedLong(line.substring(ZXID.length()).trim(), 16);
            }
        }
        return mode == null ? Optional.empty() : Optional.of(new ServerStatus(mode, zxid));
    }
}
