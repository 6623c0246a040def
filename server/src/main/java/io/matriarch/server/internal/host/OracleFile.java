package io.matriarch.server.internal.host;

import io.matriarch.storage.TextFiles;
import io.matriarch.wire.ServerId;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the oracle file, which decides whether this server of a two-server ensemble may continue alone (ELECTION-3.9). A first character of
 * 1 means yes. Anything else, including a missing file, means no. The file is read for every query, on a dedicated thread, because its file
 * system may hang.
 */
final class OracleFile {
    private static final Logger LOG = LoggerFactory.getLogger(OracleFile.class);

    /** Enough for a byte order mark and the first character. */
    private static final int MAX_BYTES = 4;

    private final ServerId self;
    private final Path file;
    private final Executor loop;
    private final ExecutorService reader =
            Executors.newSingleThreadExecutor(new DefaultThreadFactory("matriarch-oracle", true));
    private String lastTrouble = "";

    /**
     * Creates the reader.
     *
     * @param loop runs the callbacks
     */
    OracleFile(ServerId self, Path file, Executor loop) {
        this.self = self;
        this.file = file;
        this.loop = loop;
    }

    /** Reads the file asynchronously and passes the result to {@code answer}. */
    void ask(Consumer<Boolean> answer) {
        try {
            reader.execute(() -> {
                boolean isYes = saysYes();
                loop.execute(() -> answer.accept(isYes));
            });
        } catch (RejectedExecutionException e) {
            LOG.trace("the server is stopping", e);
        }
    }

    void close() {
        reader.shutdownNow();
    }

    private boolean saysYes() {
        try (InputStream content = Files.newInputStream(file)) {
            String text = TextFiles.decode(content.readNBytes(MAX_BYTES), StandardCharsets.ISO_8859_1);
            lastTrouble = "";
            return text.startsWith("1");
        } catch (IOException e) {
            String trouble = e.toString();
            if (!trouble.equals(lastTrouble)) {
                LOG.warn(
                        "server {}: the oracle file {} cannot be read, so this server may not continue alone: {}",
                        self,
                        file,
                        trouble);
            }
            lastTrouble = trouble;
            return false;
        }
    }
}
