package org.apache.zookeeper.server.quorum;

import io.matriarch.server.ServerProcess;

/** Compat: the main class that ZooKeeper's wrapper scripts start. They also find the process by this name. */
public final class QuorumPeerMain {
    private QuorumPeerMain() {}

    /** {@code main zoo.cfg} */
    public static void main(String[] arguments) {
        ServerProcess.main(arguments);
    }
}
