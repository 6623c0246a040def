package io.matriarch.server.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.SessionWriter;
import io.matriarch.wire.Id;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SessionRecorderTest {
    private static final int LARGE_BYTES = 16 << 20;

    @TempDir
    Path dataDir;

    private SessionRecorder recorder(long maxBytes, Executor writer) {
        return new SessionRecorder(new ServerId(1), dataDir, maxBytes, writer);
    }

    private static SessionWriter writer(long session, Id... identities) {
        return new SessionWriter(session, "10.0.0.7", List.of(identities), new Zxid(5), 1, false, 0);
    }

    private static SessionWriter repeat(long session, long previousNanos) {
        return new SessionWriter(session, "10.0.0.7", List.of(), new Zxid(9), 2, true, previousNanos);
    }

    private List<SessionClient> entries() throws IOException {
        List<SessionClient> entries = new ArrayList<>();
        new SessionRecordFiles(dataDir).read(entries::add);
        return entries;
    }

    private Path file(String name) {
        return dataDir.resolve(SessionRecordFiles.DIRECTORY).resolve(name);
    }

    @Test
    void keepsAnyUserNameInAnOwnerOnlyFile() throws IOException {
        String name = "CN=a b\n0x2 \u00e9%+";
        recorder(LARGE_BYTES, Runnable::run).record(writer(-1, new Id("ip", "10.0.0.7"), new Id("x509", name)));

        assertThat(entries()).singleElement().satisfies(entry -> {
            assertThat(entry.sessionId()).isEqualTo(-1);
            assertThat(entry.address()).isEqualTo("10.0.0.7");
            assertThat(entry.users()).containsExactly("x509:" + name);
        });
        assertThat(Files.getPosixFilePermissions(file(SessionRecordFiles.NEWER)))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void boundsTheUsersOfAnEntry() throws IOException {
        Id[] users =
                Collections.nCopies(100, new Id("digest", "x".repeat(100_000))).toArray(Id[]::new);
        recorder(LARGE_BYTES, Runnable::run).record(writer(1, users));

        assertThat(entries().get(0).users())
                .hasSize(SessionRecorder.MAX_USERS)
                .allMatch(user -> user.length() == SessionRecorder.MAX_USER_CHARS);
    }

    @Test
    void aStormWithAHangingDiskIsDroppedAndStaysWithinTheSize() throws IOException {
        List<Runnable> hanging = new ArrayList<>();
        SessionRecorder recorder = recorder(4096, hanging::add);
        for (int session = 1; session <= 3 * SessionRecorder.MAX_QUEUED; session++) {
            recorder.record(writer(session));
        }
        assertThat(hanging).hasSize(1);
        hanging.get(0).run();

        assertThat(Files.size(file(SessionRecordFiles.NEWER)) + Files.size(file(SessionRecordFiles.OLDER)))
                .isBetween(2000L, 4096L);
        assertThat(entries()).last().extracting(SessionClient::sessionId).isEqualTo((long) SessionRecorder.MAX_QUEUED);
    }

    @Test
    void aLongLivedClientIsRecordedAgainOnlyAfterARotation() throws IOException {
        SessionRecorder recorder = recorder(1024, Runnable::run);
        recorder.record(writer(1));
        long reportedNanos = System.nanoTime();
        recorder.record(repeat(1, reportedNanos));
        assertThat(entries()).hasSize(1);

        for (int session = 2; session < 100; session++) {
            recorder.record(writer(session));
        }
        recorder.record(repeat(1, reportedNanos));

        assertThat(entries()).filteredOn(entry -> entry.sessionId() == 1).hasSize(1);
    }

    @Test
    void continuesAfterAFailedWriteAndAfterATornLine() throws IOException {
        Path obstacle = Files.createFile(dataDir.resolve(SessionRecordFiles.DIRECTORY));
        SessionRecorder recorder = recorder(LARGE_BYTES, Runnable::run);
        recorder.record(writer(1));
        Files.delete(obstacle);
        recorder.record(writer(2));
        recorder.record(writer(3, new Id("digest", "annabel")));
        String text = Files.readString(file(SessionRecordFiles.NEWER));
        Files.writeString(file(SessionRecordFiles.NEWER), text.substring(0, text.indexOf("abel")));

        recorder(LARGE_BYTES, Runnable::run).record(writer(4));

        assertThat(entries()).extracting(SessionClient::sessionId).containsExactly(2L, 4L);
    }

    @Test
    void aTransactionGetsTheEntryOfItsConnectionAndItsUsers() {
        SessionClient first = new SessionClient(1, new Zxid(10), 1, 0, "a", List.of());
        SessionClient authenticated = new SessionClient(1, new Zxid(10), 3, 0, "a", List.of("digest:ann"));
        SessionClient resumed = new SessionClient(1, new Zxid(20), 1, 0, "b", List.of());
        List<SessionClient> entries = List.of(resumed, authenticated, first);

        assertThat(SessionClient.of(entries, new Zxid(10), 1)).isNull();
        assertThat(SessionClient.of(entries, new Zxid(12), 2)).isEqualTo(first);
        assertThat(SessionClient.of(entries, new Zxid(13), 3)).isEqualTo(authenticated);
        assertThat(SessionClient.of(entries, new Zxid(21), 4)).isEqualTo(resumed);
        assertThat(SessionClient.of(entries, new Zxid(22), 0)).isEqualTo(resumed);
    }
}
