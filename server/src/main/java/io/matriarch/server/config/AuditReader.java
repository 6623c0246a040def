package io.matriarch.server.config;

import java.util.Set;

/** Reads the audit log settings (SURFACE-7). */
final class AuditReader {
    private static final String LOGGER_KEY = "audit.impl.class";

    /** ZooKeeper's built-in audit loggers, whose behavior Matriarch implements itself. */
    private static final Set<String> APACHES_LOGGERS =
            Set.of("org.apache.zookeeper.audit.Slf4jAuditLogger", "org.apache.zookeeper.audit.Log4jAuditLogger");

    private AuditReader() {}

    static boolean isAudited(Settings settings) {
        boolean isAudited = settings.lenientBoolean("audit.enable", false);
        String logger = settings.textOr(LOGGER_KEY, "").strip();
        if (isAudited && !logger.isEmpty() && !APACHES_LOGGERS.contains(logger)) {
            settings.add(
                    LOGGER_KEY,
                    "Matriarch cannot load audit loggers written for ZooKeeper, so nothing would be recorded; remove"
                            + " this key and configure an appender for the audit log in logback.xml");
        }
        return isAudited;
    }
}
