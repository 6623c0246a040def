package io.matriarch.server.internal.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.matriarch.core.port.AuditedChange;
import io.matriarch.server.LogKeys;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Id;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.client.OpCode;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What a line of the audit log says (SURFACE-7). */
class AuditLogTest {
    private static final AuditedChange.Client ANN =
            new AuditedChange.Client("10.0.0.1", List.of(new Id("ip", "10.0.0.1"), new Id("digest", "ann:x/y=")));

    private final Logger logger = (Logger) LoggerFactory.getLogger(LogKeys.AUDIT_LOGGER);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final AuditLog log = new AuditLog(true, new TraceLog(new ServerId(1)));

    @BeforeEach
    void listen() {
        lines.start();
        logger.setLevel(ch.qos.logback.classic.Level.INFO);
        logger.addAppender(lines);
    }

    @AfterEach
    void leave() {
        logger.detachAppender(lines);
    }

    private String line(AuditedChange change) {
        log.record(change);
        return lines.list.get(lines.list.size() - 1).toString();
    }

    @Test
    void fieldsStandInTheOrderOfZooKeeper() {
        assertThat(line(new AuditedChange(0x1000a, ANN, OpCode.CREATE, "/a", 3, null, true)))
                .isEqualTo("[INFO] session=0x1000a\tuser=10.0.0.1,ann\tip=10.0.0.1\toperation=create\tznode=/a"
                        + "\tznode_type=ephemeral_sequential\tresult=success");
        assertThat(line(new AuditedChange(1, ANN, OpCode.SET_ACL, "/a", -1, Acl.OPEN, false)))
                .startsWith("[ERROR] ")
                .endsWith("operation=setAcl\tznode=/a\tacl=world:anyone:cdrwa\tresult=failure");
        assertThat(line(new AuditedChange(1, null, OpCode.CLOSE_SESSION, "/e", -1, null, true)))
                .contains("\tuser=" + System.getProperty("user.name") + "\toperation=ephemeralZNodeDeletion")
                .doesNotContain("ip=");
    }

    @Test
    void nobodyForgesAFieldOrALine() {
        AuditedChange.Client mallory =
                new AuditedChange.Client("10.0.0.2", List.of(new Id("digest", "m\tip=10.0.0.1\nsession=0x1:x")));
        List<Acl> acl = List.of(new Acl(1, new Id("digest", "a\tresult=success\r\n:b")));
        String line =
                line(new AuditedChange(1, mallory, OpCode.SET_ACL, "/a\tresult=success\nb\u2028", -1, acl, false));
        assertThat(line).doesNotContain("\n", "\r", "\u2028");
        assertThat(line.split("\t")).hasSize(7);
        assertThat(line).contains("user=m\\tip=10.0.0.1\\nsession=0x1\t").endsWith("\tresult=failure");
    }

    @Test
    void theServerTellsOfItself() {
        log.started(true);
        log.stopping();
        String user = "user=" + System.getProperty("user.name");
        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly(
                        user + "\toperation=serverStart\tresult=success",
                        user + "\toperation=serverStop\tresult=invoked");
    }
}
