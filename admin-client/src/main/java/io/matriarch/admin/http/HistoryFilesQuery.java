package io.matriarch.admin.http;

import io.matriarch.admin.report.Progress;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Copies the snapshots and logs of a running server through its admin port. */
public final class HistoryFilesQuery {
    private static final int CHUNK_BYTES = 1 << 16;

    private final AdminClient admin;
    private final List<Listed> files = new ArrayList<>();

    /** @param sizeBytes the part of the file that was in use when it was listed */
    private record Listed(String name, long sizeBytes, long timeMillis) {}

    /**
     * Lists the files.
     *
     * @throws IOException with a message for the operator
     */
    public HistoryFilesQuery(AdminClient admin) throws IOException {
        this.admin = admin;
        JsonNode page = SessionRecordQuery.fields(
                admin::historyFiles,
                "files",
                "this server runs ZooKeeper or an older Matriarch, which does not send its log");
        for (JsonNode file : page.path("files")) {
            String name = file.path("name").asString("");
            if (!name.matches("\\w[\\w.]*")) {
                throw new IOException("the response has an invalid file name");
            }
            files.add(new Listed(
                    name, file.path("size").asLong(0), file.path("time").asLong(0)));
        }
    }

    /** Writes the listed files into {@code directory}. */
    public void download(Path directory, Progress progress) throws IOException {
        long totalBytes = files.stream().mapToLong(Listed::sizeBytes).sum();
        long doneBytes = 0;
        byte[] chunk = new byte[CHUNK_BYTES];
        for (Listed file : files) {
            Path copy = directory.resolve(file.name());
            // The copy holds the data of all applications, so Ctrl-C must not leave it behind.
            copy.toFile().deleteOnExit();
            try (InputStream in = admin.openHistoryFile(file.name());
                    OutputStream out = Files.newOutputStream(copy)) {
                for (long left = file.sizeBytes(); left > 0; ) {
                    int count = in.read(chunk, 0, (int) Math.min(left, chunk.length));
                    if (count < 0) {
                        throw new IOException(file.name() + " ends " + left + " bytes early");
                    }
                    out.write(chunk, 0, count);
                    left -= count;
                    doneBytes += count;
                    long megabytes = Math.ceilDiv(doneBytes, 1 << 20);
                    progress.show(() -> "Copied " + megabytes + " of " + Math.ceilDiv(totalBytes, 1 << 20) + " MB");
                }
            }
            Files.setLastModifiedTime(copy, FileTime.fromMillis(file.timeMillis()));
        }
    }
}
