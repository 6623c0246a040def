package io.matriarch.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.backup.history.HistoryPrinter;
import io.matriarch.server.history.ZnodeChange;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.TxnHeader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class HistoryTextTest {
    private static String deletion(long session, ZnodeChange.Detail cause) {
        StringWriter text = new StringWriter();
        TxnHeader header = new TxnHeader(session, 0, Zxid.of(1, 1), 0, OpCode.DELETE);
        new HistoryText(new PrintWriter(text), false, false, ZoneOffset.UTC)
                .change(
                        new ZnodeChange(header, ZnodeChange.Operation.DELETE, "/lock", cause, null, null),
                        new HistoryPrinter.Previous(null, List.of()),
                        null);
        return text.toString();
    }

    @Test
    void namesTheCauseOfADeletionThatNoClientRequested() {
        assertThat(deletion(0, ZnodeChange.Detail.EMPTY_CONTAINER)).contains("(empty container)", "the server");
        assertThat(deletion(0, ZnodeChange.Detail.TTL_EXPIRED)).contains("(TTL expired)");
        assertThat(deletion(1, ZnodeChange.Detail.SESSION_EXPIRED)).contains("delete", "/lock", "session expired");
    }
}
