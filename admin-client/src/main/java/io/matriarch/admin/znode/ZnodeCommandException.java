package io.matriarch.admin.znode;

/** Signals that a command has failed for a reason that a server's error code alone does not explain. The message is meant for the user. */
public final class ZnodeCommandException extends Exception {
    private static final long serialVersionUID = 1L;

    /** The names are the error codes in the shell's JSON output. */
    public enum Kind {
        /** The caller's arguments are invalid. */
        USAGE,
        AUTHFAILED,
        BADARGUMENTS,
        CANNOT_CONNECT,
        NOT_CONNECTED,
        NO_QUOTA,
        QUOTA_NESTED,
        TOO_LARGE
    }

    private final Kind kind;

    ZnodeCommandException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    /** Compat: the message starts with zkCli's wording for the server's error. */
    static ZnodeCommandException badArguments(String path, String reason) {
        return new ZnodeCommandException(Kind.BADARGUMENTS, "Arguments are not valid : " + path + "; " + reason);
    }

    public Kind kind() {
        return kind;
    }
}
