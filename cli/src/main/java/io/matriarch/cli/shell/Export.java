package io.matriarch.cli.shell;

import io.matriarch.admin.connection.BufferLimit;
import io.matriarch.backup.subtree.MaskedAcls;
import io.matriarch.backup.subtree.SavedZnode;
import io.matriarch.backup.subtree.SubtreeWriter;
import io.matriarch.cli.shell.PipelinedRequests.Content;
import io.matriarch.cli.shell.PipelinedRequests.Pending;
import io.matriarch.storage.TextFiles;
import io.matriarch.wire.ZnodePath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.common.PathUtils;
import org.apache.zookeeper.data.ACL;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code export} command: writes a subtree to a file, level by level. */
final class Export implements Verb {
    /** The number of znodes in flight. Each can hold a megabyte. */
    private static final int BATCH = 64;

    @Option(names = "-o")
    private boolean overwrites;

    @Parameters(index = "0", paramLabel = "PATH")
    private String root = "";

    @Parameters(index = "1", paramLabel = "FILE")
    private Path file = Path.of("");

    private long exported;
    private long ephemeral;
    private long masked;

    private record Read(String path, Pending<Content> content, Pending<List<ACL>> acl, Pending<List<String>> children) {
        /** Returns whether the znode still exists. */
        boolean await() throws KeeperException, InterruptedException {
            return content.await(Code.NONODE) == Code.OK
                    && acl.await(Code.NONODE) == Code.OK
                    && children.await(Code.NONODE) == Code.OK;
        }
    }

    @Override
    public String subject() {
        return root;
    }

    @Override
    public void run(Shell shell) throws ShellException, KeeperException, InterruptedException {
        PathUtils.validatePath(root);
        boolean exists = Files.exists(file, LinkOption.NOFOLLOW_LINKS);
        if (file.toString().equals("-") || (exists && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))) {
            throw ShellException.usage("export: '" + file + "' is not a regular file; name a file such as app.json");
        } else if (exists && !overwrites) {
            throw ShellException.failed("FILE_EXISTS", file + " already exists; use -o to overwrite it");
        }
        boolean isChrooted = new ConnectStringParser(shell.session().servers()).getChrootPath() != null;
        PipelinedRequests requests = new PipelinedRequests(shell.session().standardClient());
        try (SubtreeWriter writer = SubtreeWriter.create(file, root)) {
            walk(requests, writer, isChrooted ? "" : ZooDefs.ZOOKEEPER_NODE_SUBTREE);
            writer.commit();
        } catch (KeeperException.ConnectionLossException e) {
            String size = BufferLimit.explainLostRead(
                    shell.session().standardClient(), Objects.requireNonNullElse(e.getPath(), root));
            throw ShellException.failed(
                    e.code().name(),
                    "Connection lost repeatedly at " + e.getPath() + "; "
                            + (size == null ? "check the servers" : size));
        } catch (IOException e) {
            throw ShellException.failed(
                    "FILE",
                    "Cannot write " + file + ": " + TextFiles.describeReadError(e)
                            + "; check that its directory exists, is writable and has free space");
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("exported", root);
        fields.put("znodes", exported);
        fields.put("skippedEphemerals", ephemeral);
        fields.put("maskedAcls", masked);
        shell.screen()
                .printResult(
                        "Exported " + root + " to " + file + ": " + exported + (exported == 1 ? " znode" : " znodes")
                                + (ephemeral == 0 ? "" : ", " + ephemeral + " ephemeral skipped"),
                        fields);
        if (masked > 0) {
            shell.screen()
                    .remark("The server masked the password hashes in " + masked
                            + " of the ACLs, so import will need -a."
                            + " To keep these ACLs, export as a user with the ADMIN permission.");
        }
    }

    /** Writes the subtree without the server's own znodes, whose paths start with {@code reserved} unless that is empty. */
    private void walk(PipelinedRequests requests, SubtreeWriter writer, String reserved)
            throws ShellException, KeeperException, InterruptedException, IOException {
        requests.retrying(isRetry -> {
            requests.sync();
            return requests.content(root).await();
        });
        ArrayDeque<String> queue = new ArrayDeque<>(List.of(root));
        while (!queue.isEmpty()) {
            List<String> paths = new ArrayList<>();
            while (paths.size() < BATCH && !queue.isEmpty()) {
                paths.add(queue.remove());
            }
            for (Read read : requests.retrying(isRetry -> read(requests, paths))) {
                if (read.content.value().stat().getEphemeralOwner() != 0) {
                    ephemeral++;
                    continue;
                }
                writer.write(
                        SavedZnode.persistent(read.path, read.content.value().data(), read.acl.value()));
                exported++;
                masked += MaskedAcls.isMasked(read.acl.value()) ? 1 : 0;
                read.children.value().stream()
                        .sorted()
                        .map(name -> ZnodePath.childOf(read.path, name))
                        .filter(child -> !reserved.equals(child + "/"))
                        .forEach(queue::add);
            }
        }
    }

    private static List<Read> read(PipelinedRequests requests, List<String> paths)
            throws KeeperException, InterruptedException {
        List<Read> reads = paths.stream()
                .map(path -> new Read(path, requests.content(path), requests.acl(path), requests.children(path)))
                .toList();
        List<Read> existing = new ArrayList<>();
        for (Read read : reads) {
            if (read.await()) {
                existing.add(read);
            }
        }
        return existing;
    }
}
