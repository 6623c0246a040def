package io.matriarch.compat;

import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/**
 * Creates the class archives (CDS) of Matriarch and ZooKeeper once for all test JVMs. The tests start hundreds of servers and commands, and
 * an archive saves about a third of the CPU time of each start.
 */
final class ClassArchives {
    private static final Path DIRECTORY = Path.of("target", "class-archives").toAbsolutePath();
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String ARCHIVE = "classes.jsa";

    private ClassArchives() {}

    /** Makes {@code bin/matriarch} create its archive, unless it has one. The launcher then uses it for every command. */
    static void prepareMatriarch() throws IOException {
        try (FileChannel lock = lockFile("matriarch")) {
            lock.lock();
            ProcessCommand.of(Installation.launcher().toString(), "build")
                    .withJavaHome()
                    .env("MATRIARCH_BUILD", "never")
                    .run(Duration.ofMinutes(10))
                    .checked();
        }
    }

    /** Returns the archive of the default ZooKeeper release, or empty if this JVM cannot create one. A JVM ignores an outdated archive. */
    static Optional<Path> ofZooKeeper() throws IOException, InterruptedException {
        Path archive = DIRECTORY.resolve("zookeeper-" + Runtime.version() + ".jsa");
        Path attempted = Path.of(archive + ".attempted");
        try (FileChannel lock = lockFile("zookeeper")) {
            lock.lock();
            if (!Files.exists(attempted)) {
                Files.createFile(attempted);
                trainZooKeeper(archive);
            }
        }
        return Optional.of(archive).filter(Files::exists);
    }

    /** Runs a follower through an election and a write. Its JVM archives the loaded classes when it exits. */
    private static void trainZooKeeper(Path archive) throws IOException, InterruptedException {
        EnsembleOptions options = Servers.shortLived(
                        EnsembleOptions.of(Files.createTempDirectory(DIRECTORY, "training"), Flavor.APACHE, 2))
                .withJvmFlag("-XX:+IgnoreUnrecognizedVMOptions")
                .withJvmFlag("-XX:ArchiveClassesAtExit=" + ARCHIVE);
        try (EnsembleProcess ensemble = EnsembleProcess.create(options)) {
            ensemble.startAll(TIMEOUT);
            ServerProcess follower = ensemble.follower();
            write(follower);
            // Writing the archive can take longer than ServerProcess.stop waits.
            ProcessHandle.of(follower.pid()).ifPresent(ProcessHandle::destroy);
            follower.awaitOwnEnd(TIMEOUT);
            Path written = follower.directory().resolve(ARCHIVE);
            if (Files.exists(written)) {
                Files.move(written, archive, StandardCopyOption.ATOMIC_MOVE);
            }
        }
    }

    private static void write(ServerProcess server) throws IOException, InterruptedException {
        ZooKeeper client = Clients.connect("127.0.0.1:" + server.clientAddress().getPort());
        try {
            client.create("/training", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            client.getData("/training", true, null);
        } catch (KeeperException e) {
            throw new IOException("cannot write to " + server, e);
        } finally {
            Clients.close(client);
        }
    }

    private static FileChannel lockFile(String name) throws IOException {
        Path file = Files.createDirectories(DIRECTORY).resolve(name + ".lock");
        return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }
}
