package io.matriarch.provision.check;

import io.matriarch.provision.check.LimitResult.Status;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.storage.LockFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Looks for a server that uses the data directories. That is only a warning, because operators check a server before they restart it. */
final class LockCheck {
    private LockCheck() {}

    static LimitResult of(ServerConfig config) {
        // If version-2 is a link, its parent is not the configured directory.
        List<Path> files = Stream.of(config.dataDir(), config.dataLogDir())
                .flatMap(directory -> Stream.of("", "version-2", "version-2/..").map(directory::resolve))
                .map(directory -> directory.resolve("matriarch.lock"))
                .filter(Files::exists)
                .toList();
        for (Path file : files) {
            Optional<String> holder = LockFile.visibleHolder(file);
            if (holder.isPresent()) {
                return LimitResult.of(
                        Status.WARNING,
                        "Process " + holder.get() + " holds " + file + ". It must exit before this server starts.");
            }
        }
        if (Files.exists(config.dataDir().resolve("zookeeper_server.pid"))) {
            return LimitResult.unknown("the process in zookeeper_server.pid must have exited");
        }
        return files.isEmpty()
                ? LimitResult.of(Status.PASSED)
                : LimitResult.unknown("no lock is visible, but another machine or container could hold one");
    }
}
