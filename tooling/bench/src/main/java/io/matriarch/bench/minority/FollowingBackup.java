package io.matriarch.bench.minority;

import io.matriarch.harness.ensemble.ChildProcesses;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A process of {@code matriarch backup --follow}. It can follow either implementation. */
final class FollowingBackup implements MemberProcess {
    private final EnsembleOptions options;
    private final Path config;
    private final Path data;
    private @Nullable ChildProcess process;

    /** The backup keeps its data and its log next to {@code config}. */
    FollowingBackup(EnsembleOptions options, Path config) {
        this.options = options;
        this.config = config;
        data = config.resolveSibling("data");
    }

    @Override
    public void start(List<String> wrapper) {
        process = ProcessCommand.of(
                        options.launcher().orElseGet(Installation::launcher).toString())
                .arguments("backup", "--follow", "--config", config.toString(), "--to", data.toString())
                .wrappedIn(wrapper)
                .withJavaHome()
                .env("JVMFLAGS", "-Xmx" + options.heapMegabytes() + "m")
                .appendOutputTo(config.resolveSibling("backup.log"))
                .start();
    }

    @Override
    public void kill() {
        if (process != null) {
            process.close();
            process = null;
        }
    }

    @Override
    public void erase() {
        ChildProcesses.delete(data.toFile());
    }

    @Override
    public long pid() {
        return Objects.requireNonNull(process).pid();
    }

    @Override
    public long lastZxid() {
        try {
            JsonNode manifest = JsonMapper.shared().readTree(Files.readAllBytes(data.resolve("manifest.json")));
            return Stream.concat(
                            manifest.findValuesAsString("zxid").stream(), manifest.findValuesAsString("last").stream())
                    .mapToLong(Long::decode)
                    .max()
                    .orElse(-1);
        } catch (NoSuchFileException e) {
            return -1;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (JacksonException e) {
            throw new UncheckedIOException(new IOException("the manifest in " + data + " is not JSON", e));
        }
    }
}
