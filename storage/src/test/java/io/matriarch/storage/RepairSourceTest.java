package io.matriarch.storage;

import static io.matriarch.storage.DataFiles.MEMBER;
import static io.matriarch.storage.DataFiles.directory;
import static io.matriarch.storage.DataFiles.entries;
import static io.matriarch.storage.DataFiles.logOf;
import static io.matriarch.storage.DataFiles.logPath;
import static io.matriarch.storage.DataFiles.zxid;
import static io.matriarch.storage.DataFiles.zxids;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.LogEntry;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.RepairMessage;
import io.matriarch.wire.election.RepairMessage.Request;
import io.matriarch.wire.election.RepairMessage.Response;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The responses that a server gives to a damaged peer (DISK-12). {@link DataFiles} defines the notation. */
class RepairSourceTest {
    private static Response respond(FileSystem files, String before) {
        DataDirLayout layout = new DataDirLayout(files, MEMBER);
        return new RepairSource(files, layout, new DurableMarks(files, layout, false))
                .respond(new Request(zxid(before), Zxid.ZERO));
    }

    @ParameterizedTest
    @CsvSource({"1.1 1.2 2.1 2.2, 1.2", "1.1! 1.2 2.1, 1.2", "1.1 1.2! 2.1,", "1.1 3.1,", "1.1 1.2,", "2.1 2.2,"})
    void aPredecessorIsNamedOnlyIfItIsAdjacentOnDisk(String logs, String predecessor) {
        assertThat(respond(directory(logs), "2.1").predecessor()).isEqualTo(zxid(predecessor));
    }

    @ParameterizedTest
    @CsvSource({"1.1 1.2 1.3 1.4 1.5, 1.1 1.2 1.3 1.4", "1.1 1.2! 1.3 1.4, 1.3 1.4", "1.1 1.2 1.3 1.4! 1.5, ''"})
    void aResponseHasTheConsecutiveRecordsBeforeTheRequestedZxid(String logs, String expected) {
        assertThat(respond(directory(logs), "1.5").records())
                .isEqualTo(zxids(expected).stream()
                        .map(each -> Histories.entry(each.value()).payload())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"-1, 2", "0, 1", "1, 1"})
    void aResponseIsLimitedToOneBatchOrOneRecord(int excessRecords, int expectedRecords) {
        List<LogEntry> written = new ArrayList<>(entries(4));
        byte[] small = written.get(3).payload().toByteArray();
        Bytes large = Bytes.wrap(Arrays.copyOf(small, RepairMessage.BATCH_BYTES + excessRecords * small.length));
        written.set(3, new LogEntry(zxid("1.4"), large));
        MemoryFileSystem files = new MemoryFileSystem();
        files.put(logPath("1.1"), logOf(written));

        assertThat(respond(files, "1.5").records().stream().map(Bytes::length))
                .hasSize(expectedRecords)
                .endsWith(large.length());
    }

    @Test
    void aReadErrorMakesTheRecordsUnavailable() {
        FileSystem failing = new ForwardingFileSystem(directory("1.1 1.2")) {
            @Override
            public FileSystem.ReadableFile openForReading(String path) throws IOException {
                throw new IOException("Input/output error");
            }
        };

        assertThat(respond(failing, "1.2")).isEqualTo(Response.unavailable(zxid("1.2")));
    }
}
