package io.matriarch.server;

import io.matriarch.server.internal.log.AuditLog;
import io.matriarch.server.internal.log.TraceLog;

/** Names that logging configurations and encoders refer to: the keys of structured log values, and the audit logger. */
public final class LogKeys {
    /** The time of the event, as a Long in milliseconds since the Unix epoch. The line may be written later. */
    public static final String TOLD_AT = TraceLog.EVENT_TIME_KEY;

    /** Compat: the MDC key of the server id, which ZooKeeper's log patterns print with {@code %X{myid}}. */
    public static final String SERVER_ID = "myid";

    /** Compat: the name of the audit logger. ZooKeeper's logback.xml sends it to a separate file. */
    public static final String AUDIT_LOGGER = AuditLog.LOGGER_NAME;

    private LogKeys() {}
}
