package io.matriarch.compat.parity;

import io.matriarch.compat.LogTampering;
import io.matriarch.harness.await.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/**
 * A znode that only the superuser can read, and that differs on one server. The difference is in its ACL, because digests cover no ACLs.
 * A server would notice other data, and repair it.
 */
public final class ProtectedZnode {
    public static final String PATH = "/protected";

    private static final String OWNER = "owner:original";
    private static final String OTHER_OWNER = "owner:tampered";

    private ProtectedZnode() {}

    /** Creates the znode, and restarts the host with a changed record in its log. */
    static void corrupt(TrialEnsemble ensemble, ServerHost host) {
        ensemble.addMistake(host, Mistake.CORRUPT_ZNODE);
        Path files = host.directory().resolve("data/version-2");
        try (ClientSession session = ClientSession.at(ensemble, host)) {
            if (!Await.isTrueWithin(
                    ensemble.topology().recoveryTimeout(),
                    Duration.ofMillis(200),
                    () -> create(session) && isLogged(files))) {
                throw new IllegalStateException("server " + host.id() + " did not log the creation of " + PATH);
            }
        }
        // An orderly stop could write a snapshot, which would make the record obsolete.
        host.kill();
        host.restart(() -> {
            try {
                LogTampering.replace(files, OWNER, OTHER_OWNER);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static boolean create(ClientSession session) {
        try {
            // The client looks for null in the list, which List.of refuses.
            var acl = Collections.singletonList(new ACL(ZooDefs.Perms.ALL, new Id("digest", OWNER)));
            session.handle().create(PATH, new byte[0], acl, CreateMode.PERSISTENT);
            return true;
        } catch (KeeperException e) {
            return e.code() == KeeperException.Code.NODEEXISTS;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static boolean isLogged(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path log : files.filter(file -> file.getFileName().toString().startsWith("log."))
                    .toList()) {
                if (Files.readString(log, StandardCharsets.ISO_8859_1).contains(OWNER)) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
