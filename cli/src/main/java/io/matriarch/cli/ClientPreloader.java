package io.matriarch.cli;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.security.Security;
import java.util.List;
import java.util.UUID;
import org.apache.zookeeper.ZooKeeper;

/**
 * Initializes logging and the JDK's networking on a second CPU while picocli inspects a client command. Nothing here may depend on the
 * command's options.
 */
final class ClientPreloader {
    private static final List<String> CLIENTS = List.of("shell", "elect", "sidecar");

    private ClientPreloader() {}

    /** Returns an action that waits for the result. Run it before the command, because SLF4J drops events during its initialization. */
    static Runnable start(String[] args) {
        if (args.length == 0 || !CLIENTS.contains(args[0])) {
            return () -> {};
        }
        Thread thread = new Thread(() -> load(args[0]), "matriarch-preloader");
        thread.setDaemon(true);
        thread.start();
        return () -> {
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        };
    }

    private static void load(String command) {
        try {
            // This also opens the jar and configures logging.
            MethodHandles.lookup().ensureInitialized(ZooKeeper.class);
            Selector.open().close();
            SocketChannel.open().close();
            MethodHandles.lookup().ensureInitialized(Security.class);
        } catch (IOException | IllegalAccessException e) {
            // The command reports this when it connects.
        }
        if (!command.equals("shell")) {
            // Candidates need the security providers and the process id for their names.
            var _ = UUID.randomUUID();
            var _ = ProcessHandle.current();
        }
    }
}
