package io.matriarch.bench.minority;

import io.matriarch.harness.ensemble.ChildProcesses;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.ensemble.ServerStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The process of a server or of the backup. */
interface MemberProcess {
    void start(List<String> wrapper);

    /** Kills the process if it runs, and waits for its exit. */
    void kill();

    /** Deletes the data, as a replaced disk does. */
    void erase() throws IOException;

    long pid();

    /** Returns the last transaction that the member serves or has backed up, or -1. */
    long lastZxid();

    /** A voter or an observer. */
    record OfServer(ServerProcess server) implements MemberProcess {
        @Override
        public void start(List<String> wrapper) {
            server.startWithWrapper(wrapper);
        }

        @Override
        public void kill() {
            server.kill();
        }

        @Override
        public void erase() throws IOException {
            Path data = server.directory().resolve("data");
            ChildProcesses.delete(data.toFile());
            Files.writeString(Files.createDirectory(data).resolve("myid"), server.sid() + "\n");
        }

        @Override
        public long pid() {
            return server.pid();
        }

        @Override
        public long lastZxid() {
            return server.status().map(ServerStatus::zxid).orElse(-1L);
        }
    }
}
