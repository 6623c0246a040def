package org.apache.zookeeper.version;

import io.matriarch.server.metrics.ProcessInfo;

/** Compat: the main class of {@code zkServer.sh version}. Tools look for "Apache ZooKeeper, version" and three numbers. */
public class VersionInfoMain implements Info {
    /** {@code main}, without arguments */
    public static void main(String[] arguments) {
        System.out.println("Matriarch in the place of Apache ZooKeeper, version " + ProcessInfo.version());
    }
}
