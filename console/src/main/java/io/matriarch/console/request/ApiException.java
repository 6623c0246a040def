package io.matriarch.console.request;

import io.matriarch.admin.batch.WriteErrors;
import io.matriarch.admin.report.Outcome;
import java.io.Serial;
import org.apache.zookeeper.KeeperException;

/** An API error with an HTTP status, a machine-readable code and a human-readable message. */
public final class ApiException extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    private final int status;
    private final String code;
    private final Outcome outcome;

    /** Creates the error of a request that has changed nothing. */
    public ApiException(int status, String code, String message) {
        this(status, code, message, Outcome.NOT_DONE);
    }

    public ApiException(int status, String code, String message, Outcome outcome) {
        super(message);
        this.outcome = outcome;
        this.status = status;
        this.code = code;
    }

    public static ApiException badRequest(String message) {
        return new ApiException(400, "BAD_REQUEST", message);
    }

    /** Converts the error of a write that was sent, and that a server may have applied. */
    public static ApiException ofWrite(KeeperException failure, String path) {
        return of(failure, path).with(WriteErrors.outcomeOf(failure.code()));
    }

    public ApiException with(Outcome other) {
        return new ApiException(status, code, String.valueOf(getMessage()), other);
    }

    /** Converts the error of a read. {@code path} is the requested path, used if the error carries none. */
    public static ApiException of(KeeperException refusal, String path) {
        String where = refusal.getPath() == null ? path : refusal.getPath();
        String code = refusal.code().name();
        return switch (refusal.code()) {
            case NONODE -> new ApiException(404, code, "znode " + where + " does not exist");
            case NODEEXISTS -> new ApiException(409, code, where + " already exists");
            case BADVERSION ->
                new ApiException(
                        409, code, where + " does not have the expected version; read it" + " again and retry");
            case NOTEMPTY -> new ApiException(409, code, where + " has children");
            case NOCHILDRENFOREPHEMERALS ->
                new ApiException(409, code, where + " cannot be created: ephemeral znodes cannot have children");
            case NOAUTH ->
                new ApiException(
                        403, code, "permission denied for " + where + ": the ACL does not allow this operation");
            case SESSIONCLOSEDREQUIRESASLAUTH ->
                new ApiException(
                        401,
                        code,
                        "The servers require authentication. Sign in, or if they require SASL,"
                                + " start the console with --user-configuration.");
            case AUTHFAILED -> new ApiException(401, code, "the servers rejected the credentials");
            case INVALIDACL -> new ApiException(400, code, "the servers rejected the ACL as invalid");
            case BADARGUMENTS ->
                new ApiException(
                        400,
                        code,
                        "The servers rejected the request for " + where
                                + " as invalid, as too large for jute.maxbuffer, or because of a memory limit."
                                + " The overview shows whether the tree is full. For a list of children that is too large,"
                                + " use du or deleteall in matriarch shell.");
            case QUOTAEXCEEDED -> new ApiException(409, code, where + " would exceed its quota");
            case UNIMPLEMENTED -> new ApiException(501, code, "the server's version does not support this operation");
            case NOTREADONLY -> new ApiException(503, code, "the server is read-only because it has no quorum");
            default -> new ApiException(503, code, "no server responded in time");
        };
    }

    public int status() {
        return status;
    }

    public Outcome outcome() {
        return outcome;
    }

    public String code() {
        return code;
    }
}
