package io.matriarch.server.internal.log;

import io.matriarch.core.port.AuditedChange;
import io.matriarch.core.request.acl.SessionToken;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.text.Hex;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Writes the audit log: one line for each change or attempted change, with ZooKeeper's fields (SURFACE-7).
 *
 * <pre>
 * session=0x1000a&#9;user=127.0.0.1&#9;ip=127.0.0.1&#9;operation=create&#9;znode=/a&#9;znode_type=persistent&#9;result=success
 * </pre>
 *
 * Deviation: tabs, line breaks and other control characters in client-supplied values are escaped, so that a client cannot forge a field or
 * a line.
 */
public final class AuditLog {
    /** Compat: the name of ZooKeeper's audit logger. */
    public static final String LOGGER_NAME = "org.apache.zookeeper.audit.Slf4jAuditLogger";

    private static final Logger LOG = LoggerFactory.getLogger(LOGGER_NAME);

    /** Compat: the user name that ZooKeeper logs for the server's own operations. */
    private static final String SERVER_USER = System.getProperty("user.name", "<NA>");

    /** Bounds the queued lines, because paths can be long. Above this many characters, the caller writes its line synchronously. */
    private static final long MAX_WAITING_CHARS = 16L << 20;

    /** Compat: the names of ZooKeeper's CreateMode, indexed by its flag value. */
    private static final List<String> MODES = List.of(
            "persistent",
            "ephemeral",
            "persistent_sequential",
            "ephemeral_sequential",
            "container",
            "persistent_with_ttl",
            "persistent_sequential_with_ttl");

    private final boolean isKept;
    private final TraceLog traces;
    private final AtomicLong waitingChars = new AtomicLong();

    /**
     * Creates the audit log.
     *
     * @param traces writes the lines on its own thread, because the event loop must not wait for the disk
     */
    public AuditLog(boolean isKept, TraceLog traces) {
        this.isKept = isKept;
        this.traces = traces;
    }

    /** Records a change or an attempted change. */
    public void record(AuditedChange change) {
        AuditedChange.Client client = change.client();
        StringBuilder line = new StringBuilder();
        field(line, "session", Hex.of(change.sessionId()));
        field(line, "user", client == null ? SERVER_USER : usersOf(client.identities()));
        field(line, "ip", client == null ? null : client.address());
        field(line, "operation", operationOf(change.opcode()));
        field(line, "znode", change.path());
        field(line, "znode_type", modeOf(change.createMode()));
        field(line, "acl", aclText(change.acl()));
        write(line, change.isDone() ? "success" : "failure");
    }

    /** Records an operation outside the client protocol, or an attempt at it. */
    public void operated(List<Id> identities, String address, String operation, boolean isDone) {
        if (isKept) {
            StringBuilder line = new StringBuilder();
            field(line, "user", usersOf(identities));
            field(line, "ip", address);
            field(line, "operation", operation);
            write(line, isDone ? "success" : "failure");
        }
    }

    /** Records whether the server started successfully. */
    public void started(boolean isDone) {
        if (isKept && !LOG.isInfoEnabled()) {
            LoggerFactory.getLogger(AuditLog.class)
                    .warn(
                            "the audit log omits successful operations: set the level of {} to INFO in logback.xml",
                            LOGGER_NAME);
        }
        ofServer("serverStart", isDone ? "success" : "failure");
    }

    /** Records a request to stop the server. */
    public void stopping() {
        ofServer("serverStop", "invoked");
    }

    private void ofServer(String operation, String result) {
        if (isKept) {
            StringBuilder line = new StringBuilder();
            field(line, "user", SERVER_USER);
            field(line, "operation", operation);
            write(line, result);
        }
    }

    private void write(StringBuilder fields, String result) {
        field(fields, "result", result);
        String line = fields.toString();
        Level level = result.equals("failure") ? Level.ERROR : Level.INFO;
        if (waitingChars.get() + line.length() > MAX_WAITING_CHARS) {
            LOG.atLevel(level).log(line);
            return;
        }
        waitingChars.addAndGet(line.length());
        long eventMillis = System.currentTimeMillis();
        traces.later(() -> {
            waitingChars.addAndGet(-line.length());
            LOG.atLevel(level).addKeyValue(TraceLog.EVENT_TIME_KEY, eventMillis).log(line);
        });
    }

    private static void field(StringBuilder line, String name, @Nullable String value) {
        if (value != null) {
            line.append(line.isEmpty() ? "" : "\t").append(name).append('=').append(LogText.escape(value));
        }
    }

    private static @Nullable String usersOf(List<Id> identities) {
        String users = identities.stream()
                .map(AuditLog::userOf)
                .filter(user -> !user.isBlank())
                .collect(Collectors.joining(","));
        return users.isEmpty() ? null : users;
    }

    /** Compat: the super user has no user name. */
    private static String userOf(Id id) {
        String text = id.id() == null ? "" : id.id();
        return switch (String.valueOf(id.scheme())) {
            case "super", SessionToken.SCHEME -> "";
            case "digest" -> text.substring(0, Math.max(0, text.indexOf(':')));
            default -> text;
        };
    }

    /** Compat: ZooKeeper's audit log has its own names for some operations. */
    private static String operationOf(int opcode) {
        return switch (opcode) {
            case OpCode.CREATE2, OpCode.CREATE_CONTAINER, OpCode.CREATE_TTL -> "create";
            case OpCode.SET_ACL -> "setAcl";
            case OpCode.MULTI -> "multiOperation";
            case OpCode.CLOSE_SESSION -> "ephemeralZNodeDeletionOnSessionCloseOrExpire";
            default -> OpCode.name(opcode);
        };
    }

    private static @Nullable String modeOf(int flags) {
        return flags >= 0 && flags < MODES.size() ? MODES.get(flags) : null;
    }

    /** Compat: there is no separator between ACL entries. */
    private static @Nullable String aclText(@Nullable List<Acl> acl) {
        return acl == null
                ? null
                : acl.stream()
                        .map(entry ->
                                entry.id().scheme() + ":" + entry.id().id() + ":" + Permission.letters(entry.perms()))
                        .collect(Collectors.joining());
    }
}
