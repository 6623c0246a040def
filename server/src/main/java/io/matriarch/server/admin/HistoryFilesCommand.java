package io.matriarch.server.admin;

import io.matriarch.server.http.BlockingWork;
import io.matriarch.server.http.HttpAnswer;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.server.internal.inspection.DataDirectories;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@code history_files} command. Lists the server's snapshots and logs, or sends one, for {@code history} and {@code restore}. */
final class HistoryFilesCommand {
    static final String NAME = "history_files";

    /** The directories also hold the session secret, which must never leave the server. */
    private static final Pattern OF_DATA_DIR =
            Pattern.compile("ensembleId|snapshot\\.[0-9a-f]{1,16}(\\.gz|\\.snappy)?");

    private static final Pattern LOG = Pattern.compile("log\\.[0-9a-f]{1,16}");
    private static final int LOG_HEADER_BYTES = 16;
    private static final int CHUNK_BYTES = 1 << 16;

    private HistoryFilesCommand() {}

    static CompletableFuture<HttpAnswer> answer(HttpRequest request, AskedServer server) {
        return Command.ask(server, now -> Optional.ofNullable(refusal(request, now)))
                .thenApplyAsync(
                        refusal -> refusal.orElseGet(() -> read(
                                request.parameter("name"),
                                server.config().dataDir(),
                                server.config().dataLogDir())),
                        BlockingWork.READER);
    }

    private static @Nullable HttpAnswer refusal(HttpRequest request, AskedServer.Now now) {
        AdminCaller caller = AdminCaller.at(now.config(), now, request);
        HttpAnswer denial = DatabaseCommands.refusal(NAME, request, caller, now, tree -> null);
        if (denial != null) {
            return denial;
        } else if (!caller.mayReadPastStates()) {
            return DatabaseCommands.error(
                    403,
                    NAME,
                    "Not authorized: only the super user (DigestAuthenticationProvider.superDigest) may read past states");
        } else if (!request.method().equals("GET")) {
            return DatabaseCommands.error(405, NAME, "this command requires the method GET");
        }
        return now.config().admin().limits().isSnapshotAllowed()
                ? null
                : DatabaseCommands.error(503, NAME, "this command is disabled by admin.snapshot.enabled");
    }

    private static HttpAnswer read(@Nullable String name, Path dataDir, Path logDir) {
        try {
            if (name == null) {
                // A snapshot needs the log that was written during it, so the logs are measured last.
                List<Map<String, Object>> files = list(dataDir, OF_DATA_DIR);
                files.addAll(list(logDir, LOG));
                return AdminPort.json(200, Command.page(NAME, Map.of("files", files)));
            }
            boolean isLog = LOG.matcher(name).matches();
            if (!isLog && !OF_DATA_DIR.matcher(name).matches()) {
                return DatabaseCommands.error(400, NAME, "Invalid name: expected one that this command lists");
            }
            Path file = DataDirectories.versioned(isLog ? logDir : dataDir).resolve(name);
            return HttpAnswer.ofFile("application/octet-stream", FileChannel.open(file));
        } catch (NoSuchFileException e) {
            return DatabaseCommands.error(404, NAME, "the file does not exist, or has just been purged");
        } catch (IOException e) {
            return DatabaseCommands.error(500, NAME, "cannot read the files: " + e);
        }
    }

    private static List<Map<String, Object>> list(Path directory, Pattern names) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(DataDirectories.versioned(directory))) {
            files = all.sorted().toList();
        }
        List<Map<String, Object>> listed = new ArrayList<>();
        for (Path file : files) {
            String name = String.valueOf(file.getFileName());
            if (names.matcher(name).matches()) {
                long size = LOG.matcher(name).matches() ? usedBytes(file) : Files.size(file);
                listed.add(Map.of(
                        "name",
                        name,
                        "size",
                        size,
                        "time",
                        Files.getLastModifiedTime(file).toMillis()));
            }
        }
        return listed;
    }

    /** Returns the size of a log without its preallocated zeros. The last byte of a record is never zero. */
    private static long usedBytes(Path log) throws IOException {
        try (FileChannel file = FileChannel.open(log)) {
            ByteBuffer zeros = ByteBuffer.allocate(CHUNK_BYTES);
            ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
            for (long start = file.size() / CHUNK_BYTES * CHUNK_BYTES; start >= 0; start -= CHUNK_BYTES) {
                int length = Math.max(0, file.read(chunk.clear(), start));
                if (chunk.flip().mismatch(zeros.limit(length)) >= 0) {
                    while (chunk.get(length - 1) == 0) {
                        length--;
                    }
                    return Math.max(start + length, Math.min(LOG_HEADER_BYTES, file.size()));
                }
            }
            return 0;
        }
    }
}
