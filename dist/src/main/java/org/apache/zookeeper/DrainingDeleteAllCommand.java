package org.apache.zookeeper;

import io.matriarch.admin.batch.ChildPage;
import io.matriarch.cli.shell.ZkCliExtensions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.cli.CliCommand;
import org.apache.zookeeper.cli.CliException;
import org.apache.zookeeper.cli.CliParseException;
import org.apache.zookeeper.cli.CliWrapperException;
import org.apache.zookeeper.cli.DeleteAllCommand;
import org.apache.zookeeper.common.PathUtils;

/** zkCli's {@code deleteall}. Deviation: it also deletes a subtree that is too large for one request, or that other clients change. */
final class DrainingDeleteAllCommand extends DeleteAllCommand {
    /** Paths of this total length fit into one multi, even with three bytes for each character. */
    private static final int MAX_SMALL_CHARS = 256 << 10;

    private String path = "";
    private String batchOption = "";

    @Override
    public CliCommand parse(String[] words) throws CliParseException {
        super.parse(words);
        List<String> operands = new ArrayList<>(List.of(words));
        batchOption = "1000";
        int option = operands.indexOf("-b");
        if (option > 0 && option + 1 < operands.size()) {
            batchOption = operands.remove(option + 1);
            operands.remove(option);
        }
        // The superclass keeps its results private. An invalid path leaves any other syntax to it.
        path = operands.size() == 2 ? operands.get(1) : "";
        return this;
    }

    @Override
    public boolean exec() throws CliException {
        int batch;
        try {
            batch = Integer.parseInt(batchOption);
            PathUtils.validatePath(path);
        } catch (IllegalArgumentException e) {
            return super.exec();
        }
        try {
            Optional<Set<String>> before = smallSubtree();
            if (before.isEmpty()) {
                Optional<String> failure = ZkCliExtensions.drain(zk, path, batch);
                if (failure.isPresent()) {
                    throw new CliException(failure.get());
                }
            } else if (!deleteSmall(before, batch)) {
                // Compat: the exit code is 0.
                err.println("Failed to delete some node(s) in the subtree!");
            }
        } catch (KeeperException | InterruptedException e) {
            throw new CliWrapperException(e);
        }
        return false;
    }

    /** Deletes as zkCli does, and continues after a failure only if the subtree has changed. */
    private boolean deleteSmall(Optional<Set<String>> before, int batch) throws KeeperException, InterruptedException {
        try {
            if (ZKUtil.deleteRecursive(zk, path, batch)) {
                return true;
            }
        } catch (KeeperException.NoNodeException | KeeperException.NotEmptyException e) {
            if (zk.exists(path, false) == null) {
                throw e;
            }
        }
        return !smallSubtree().equals(before)
                && ZkCliExtensions.drain(zk, path, batch).isEmpty();
    }

    private Optional<Set<String>> smallSubtree() throws KeeperException, InterruptedException {
        Optional<List<String>> paths = ChildPage.smallSubtree(zk, path, MAX_SMALL_CHARS);
        return paths.map(Set::copyOf);
    }
}
