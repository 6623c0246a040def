package io.matriarch.cli.shell;

import io.matriarch.admin.znode.ZnodeCommandException;
import org.apache.zookeeper.KeeperException;

/** A shell command, with picocli annotations for its options. Each invocation uses a new instance. */
interface Verb {
    /**
     * Runs the command and prints the results. {@link ErrorMessages} converts a {@link KeeperException} to a message.
     *
     * @throws ShellException if the command fails with its own message
     */
    void run(Shell shell) throws ShellException, ZnodeCommandException, KeeperException, InterruptedException;

    /** Returns the znode path for error messages; empty if there is none. */
    default String subject() {
        return "";
    }
}
