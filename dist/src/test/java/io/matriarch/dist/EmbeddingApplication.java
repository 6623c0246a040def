package io.matriarch.dist;

import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.apache.zookeeper.server.ServerConfig;
import org.apache.zookeeper.server.ZooKeeperServerMain;
import org.apache.zookeeper.server.embedded.ZooKeeperServerEmbedded;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** Embeds a server through ZooKeeper's API, as HBase and Solr do, and stops it when standard input ends. */
public final class EmbeddingApplication {
    private EmbeddingApplication() {}

    /** {@code main ENTRY_POINT zoo.cfg} */
    public static void main(String[] arguments) throws Exception {
        Path file = Path.of(arguments[1]);
        Properties settings = new Properties();
        try (Reader in = Files.newBufferedReader(file)) {
            settings.load(in);
        }
        switch (arguments[0]) {
            case "ZooKeeperServerEmbedded" -> {
                try (ZooKeeperServerEmbedded server = ZooKeeperServerEmbedded.builder()
                        .baseDir(file.getParent())
                        .configuration(settings)
                        .build()) {
                    server.start();
                    System.out.println("connect to " + server.getConnectionString());
                    System.in.transferTo(System.out);
                }
            }
            case "ZooKeeperServerMain.runFromConfig" ->
                runUntilInterrupted(() -> {
                    ServerConfig config = new ServerConfig();
                    config.readFrom(parsed(settings));
                    new ZooKeeperServerMain().runFromConfig(config);
                    return true;
                });
            case "QuorumPeerMain.runFromConfig" ->
                runUntilInterrupted(() -> {
                    new QuorumPeerMain().runFromConfig(parsed(settings));
                    return true;
                });
            case "ZooKeeperServerMain.initializeAndRun" -> initializeAndRun(new ZooKeeperServerMain(), file);
            case "QuorumPeerMain.initializeAndRun" -> initializeAndRun(new QuorumPeerMain(), file);
            default -> throw new IllegalArgumentException(arguments[0]);
        }
    }

    private static QuorumPeerConfig parsed(Properties settings) throws Exception {
        QuorumPeerConfig config = new QuorumPeerConfig();
        config.parseProperties(settings);
        return config;
    }

    private static void initializeAndRun(Object main, Path file) throws Exception {
        var method = main.getClass().getDeclaredMethod("initializeAndRun", String[].class);
        method.setAccessible(true);
        runUntilInterrupted(() -> method.invoke(main, (Object) new String[] {file.toString()}));
    }

    private static void runUntilInterrupted(Callable<Object> server) throws Exception {
        Thread caller = Thread.currentThread();
        Thread stopper = new Thread(new FutureTask<>(() -> {
            System.in.transferTo(System.out);
            caller.interrupt();
            return true;
        }));
        stopper.setDaemon(true);
        stopper.start();
        server.call();
    }
}
