package io.matriarch.server.config;

import io.matriarch.server.config.Key.Feature;
import io.matriarch.server.config.Problem.Kind;
import io.matriarch.server.internal.Internal;
import java.util.Set;

/**
 * The settings of the audit log and the session record.
 *
 * @hidden
 */
@Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden applies to classes
public final class AuditKeys {
    /** ZooKeeper's built-in audit loggers, whose behavior Matriarch implements itself. */
    private static final Set<String> ZOOKEEPER_LOGGERS =
            Set.of("org.apache.zookeeper.audit.Slf4jAuditLogger", "org.apache.zookeeper.audit.Log4jAuditLogger");

    static final Section SECTION = new Section("Security", Feature.ALWAYS);

    static final Key<Boolean> AUDIT = SECTION.boolOrFalse("audit.enable", false)
            .protectiveIf(true)
            .doc("If true, the [audit log](security.md#the-audit-log) records who changed what.")
            .explain("the audit log records who changed what", "the audit log is disabled");
    static final Key<String> AUDIT_LOGGER = SECTION.text("audit.impl.class", "")
            .doc("The server accepts only ZooKeeper's two built-in audit loggers as values.")
            .explain(Effect.LOGGER);
    public static final Key<Integer> SESSION_RECORD_SIZE = SECTION.integer(
                    "matriarch.sessionRecordSizeInKb", 16_384, "KiB")
            .atLeast(0)
            .doc(
                    "This limits the [session record](security.md#the-session-record), which names the client behind each session that writes."
                            + " 0 disables it.")
            .explain(
                    "up to {bytes} record the address and the users of each client that writes",
                    "the clients behind sessions are not recorded");

    private AuditKeys() {}

    static void checkLogger(Settings settings) {
        String logger = settings.get(AUDIT_LOGGER);
        if (settings.get(AUDIT) && !logger.isEmpty() && !ZOOKEEPER_LOGGERS.contains(logger)) {
            settings.refuse(
                    Kind.PLUGIN,
                    AUDIT_LOGGER,
                    "Matriarch cannot load audit loggers written for ZooKeeper, so nothing would be recorded; remove"
                            + " this key and configure an appender for the audit log in logback.xml");
        }
    }

    private enum Effect implements Explanation {
        LOGGER;

        @Override
        public String of(ServerConfig config, String name) {
            return AUDIT.effectIn(config, name);
        }
    }
}
