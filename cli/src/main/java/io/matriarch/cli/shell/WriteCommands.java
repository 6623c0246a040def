package io.matriarch.cli.shell;

import io.matriarch.admin.connection.BufferLimit;
import io.matriarch.admin.znode.RequestSize;
import io.matriarch.admin.znode.ZnodeCommandException;
import io.matriarch.backup.subtree.SavedZnode;
import io.matriarch.cli.option.TimeSpan;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.jute.Record;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shell commands that modify znodes. */
final class WriteCommands {
    private static final int ANY_VERSION = -1;

    private WriteCommands() {}

    private interface Write<T> {
        T send() throws KeeperException, InterruptedException;
    }

    /** Runs {@code write}, which sends {@code request}, unless it exceeds the limit of this shell. Also reports the limit of the server. */
    private static <T> T send(BufferLimit limit, String path, Record request, Write<T> write)
            throws ShellException, ZnodeCommandException, KeeperException, InterruptedException {
        RequestSize.check(limit, path, request);
        try {
            return write.send();
        } catch (KeeperException.ConnectionLossException e) {
            String size = RequestSize.explainLoss(limit, request);
            if (size == null) {
                throw e;
            }
            throw ShellException.failed(
                    e.code().name(), ErrorMessages.of(e, path).text() + "; " + size);
        }
    }

    static final class Create implements Verb {
        @Option(names = "-s")
        private boolean isSequential;

        @Option(names = "-e")
        private boolean isEphemeral;

        @Option(names = "-c")
        private boolean isContainer;

        @Option(names = "-t", paramLabel = "TTL", converter = TimeSpan.OrMillis.class)
        private long ttlMillis = -1;

        @Parameters(index = "0", paramLabel = "PATH")
        private String path = "";

        @Parameters(index = "1", arity = "0..1", paramLabel = "DATA")
        private @Nullable String content;

        @Parameters(index = "2", arity = "0..1", paramLabel = "ACL")
        private @Nullable String acl;

        @Override
        public String subject() {
            return path;
        }

        @Override
        public void run(Shell shell)
                throws ShellException, ZnodeCommandException, KeeperException, InterruptedException {
            byte[] bytes = content == null ? null : content.getBytes(StandardCharsets.UTF_8);
            List<ACL> access = acl == null ? shell.defaultAcl() : AclText.parse(acl);
            CreateMode mode = mode();
            ZooKeeper client = shell.zooKeeper();
            String created;
            try {
                created = send(
                        shell.session().bufferLimit(),
                        path,
                        new CreateRequest(path, bytes, access, mode.toFlag()),
                        () -> ttlMillis >= 0
                                ? client.create(path, bytes, access, mode, new Stat(), ttlMillis)
                                : client.create(path, bytes, access, mode));
            } catch (KeeperException.BadArgumentsException e) {
                throw PolicyErrors.explain(e, path, bytes);
            } catch (KeeperException.NodeExistsException e) {
                if (!isSequential) {
                    throw e;
                }
                String parent = path.substring(0, Math.max(1, path.lastIndexOf('/')));
                throw ShellException.failed(
                        e.code().name(),
                        "Node already exists: " + path + "; either a child has the next sequence number already, or the"
                                + " sequence counter of " + parent + " is exhausted. Use another parent");
            } catch (NoNodeException e) {
                int slash = path.lastIndexOf('/');
                if (slash <= 0) {
                    throw e;
                }
                throw ShellException.failed(
                        e.code().name(),
                        "Node does not exist: " + path.substring(0, slash) + "; create it before " + path);
            }
            shell.screen().printResult("Created " + shell.screen().safe(created), Map.of("created", created));
        }

        private CreateMode mode() throws ShellException {
            if (isContainer && (isEphemeral || isSequential)) {
                throw ShellException.usage("create: a container (-c) cannot be ephemeral (-e) or sequential (-s)");
            }
            if (ttlMillis >= 0 && (isEphemeral || isContainer)) {
                throw ShellException.usage(
                        "create: a TTL (-t) requires a persistent znode and cannot be combined" + " with -e or -c");
            }
            if (ttlMillis == 0 || ttlMillis > SavedZnode.MAX_TTL_MILLIS) {
                throw ShellException.usage("create: invalid TTL of " + ttlMillis + " ms for -t: expected 1 to "
                        + SavedZnode.MAX_TTL_MILLIS + " ms");
            }
            if (ttlMillis >= 0) {
                return isSequential ? CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL : CreateMode.PERSISTENT_WITH_TTL;
            }
            if (isContainer) {
                return CreateMode.CONTAINER;
            }
            if (isEphemeral) {
                return isSequential ? CreateMode.EPHEMERAL_SEQUENTIAL : CreateMode.EPHEMERAL;
            }
            return isSequential ? CreateMode.PERSISTENT_SEQUENTIAL : CreateMode.PERSISTENT;
        }
    }

    static final class Overwrite implements Verb {
        @Option(names = "-s")
        private boolean withStat;

        @Option(names = "-v", paramLabel = "VERSION")
        private int version = ANY_VERSION;

        @Option(names = "-b")
        private boolean isBase64;

        @Parameters(index = "0", paramLabel = "PATH")
        private String path = "";

        @Parameters(index = "1", paramLabel = "DATA")
        private String content = "";

        @Override
        public String subject() {
            return path;
        }

        @Override
        public void run(Shell shell)
                throws ShellException, ZnodeCommandException, KeeperException, InterruptedException {
            byte[] bytes = isBase64 ? decoded() : content.getBytes(StandardCharsets.UTF_8);
            ZooKeeper client = shell.zooKeeper();
            Stat stat;
            try {
                stat = send(
                        shell.session().bufferLimit(),
                        path,
                        new SetDataRequest(path, bytes, version),
                        () -> client.setData(path, bytes, version));
            } catch (KeeperException.BadArgumentsException e) {
                throw PolicyErrors.explain(e, path, bytes);
            }
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("set", path);
            fields.put("stat", StatLines.fields(stat));
            shell.screen().printResult(withStat ? StatLines.text(shell.screen(), stat) : "", fields);
        }

        private byte[] decoded() throws ShellException {
            try {
                return Base64.getDecoder().decode(content);
            } catch (IllegalArgumentException e) {
                throw ShellException.usage("set: DATA is not valid base64: " + e.getMessage());
            }
        }
    }

    static final class Delete extends ReadCommands.OfPath {
        @Option(names = "-v", paramLabel = "VERSION")
        private int version = ANY_VERSION;

        @Override
        public void run(Shell shell) throws ShellException, KeeperException, InterruptedException {
            shell.zooKeeper().delete(path, version);
            shell.screen().printResult("", Map.of("deleted", path));
        }
    }

    static final class Sync extends ReadCommands.OfPath {
        @Override
        public void run(Shell shell) throws ShellException, KeeperException, InterruptedException {
            shell.zooKeeper().sync(path);
            shell.screen().printResult("Sync is OK", Map.of("synced", path));
        }
    }
}
