package org.apache.zookeeper;

import io.matriarch.cli.Start;
import java.util.stream.Stream;

/** Compat: the main class of zkCli.sh. Starts Matriarch's shell, which has zkCli's options and commands. */
public final class ZooKeeperMain {
    private ZooKeeperMain() {}

    /** {@code main [-server HOST:PORT,...] [COMMAND ARGUMENT...]} */
    public static void main(String[] arguments) {
        Start.main(Stream.concat(Stream.of("shell"), Stream.of(arguments)).toArray(String[]::new));
    }
}
