package io.matriarch.compat.parity;

import java.util.Locale;

/** A lasting fault of one server's configuration or data, or of the way in which the operator addresses it. */
public enum Mistake {
    /** The server is an observer in its own file, and a voter in those of the others. */
    OBSERVER,
    /** The server's file has no server lines. */
    STANDALONE,
    /** The server's file lists two more voters, which do not exist. */
    MORE_MEMBERS,
    /** The server's file lists no other server, so it forms its own quorum. */
    NO_PEERS,
    /** The clients on the operator's machine use up {@code maxClientCnxns}. */
    CONNECTION_LIMIT,
    /** The only four-letter word is {@code srvr}, as in ZooKeeper's default. */
    WHITELIST,
    /** The server has another copy of the {@link ProtectedZnode}. */
    CORRUPT_ZNODE,
    /** The operator omits the server from {@code --servers}. */
    UNLISTED;

    static Mistake parse(String label) {
        return valueOf(label.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
}
