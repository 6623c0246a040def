package io.matriarch.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.SessionWriter;
import io.matriarch.server.history.SessionRecordFiles;
import io.matriarch.server.history.SessionRecorder;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SessionRecordCommandTest {
    @Test
    void pagesHoldEveryEntryOnce(@TempDir Path dataDir) {
        SessionRecorder recorder = SessionRecorder.in(new ServerId(1), dataDir, 1 << 20);
        for (long session : new long[] {5, -1, 2, 2, 9, 2, 2, 1, 5}) {
            recorder.record(new SessionWriter(session, "10.0.0.7", List.of(), Zxid.ZERO, 1, false, 0));
        }
        recorder.close();

        List<Object> sessions = new ArrayList<>();
        for (Object next = "0x0"; next != null; ) {
            long from = Long.parseUnsignedLong(next.toString().substring(2), 16);
            Map<String, Object> page = new SessionRecordCommand(from, 3).read(new SessionRecordFiles(dataDir));
            ((List<?>) page.get("entries")).forEach(entry -> sessions.add(((Map<?, ?>) entry).get("session_id")));
            next = page.get("next");
        }

        assertThat(sessions)
                .containsExactly("0x1", "0x2", "0x2", "0x2", "0x2", "0x5", "0x5", "0x9", "0xffffffffffffffff");
    }
}
