package io.matriarch.bench.scaling;

import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;

/**
 * A command that walks a tree. Each run has a new server, so that no row depends on the data or the logs of another.
 * @param line the arguments of {@code matriarch}; zkCli gets those after {@code shell}
 * @param processed counts the znodes or elections for which the command had the right result
 */
record TreeRow(String name, int usualSize, Optional<String> peer, Input input, String line, Check processed)
        implements Row {
    private static final String ROOT = "/tree";
    private static final String FILE = "tree.json";
    private static final int ZNODES = 50_000;
    private static final int SESSION_TIMEOUT_MILLIS = 30_000;
    private static final Optional<String> ZK_CLI = Optional.of("zkCli");

    static final List<TreeRow> ALL = List.of(
            onTree("du", Optional.empty(), "shell du /tree", (run, tree, client) -> znodesInDu(run)),
            onTree("ls-R", ZK_CLI, "shell ls -R /tree", (run, tree, client) -> run.linesWith(ROOT)),
            onTree(
                    "deleteall",
                    ZK_CLI,
                    "shell deleteall /tree",
                    (run, tree, client) -> tree.size() - tree.count(client)),
            new TreeRow(
                    "setAcl-R",
                    ZNODES / 10, // each znode takes a write of its own
                    ZK_CLI,
                    Input.TREE,
                    "shell setAcl -R /tree world:anyone:ra",
                    (run, tree, client) -> tree.countWith(Perms.READ | Perms.ADMIN, client)),
            onTree(
                    "export",
                    Optional.empty(),
                    "shell export /tree " + FILE,
                    (run, tree, client) -> ClientRun.linesWith(run.output().resolveSibling(FILE), "{\"path\":")),
            new TreeRow(
                    "import",
                    ZNODES,
                    Optional.empty(),
                    Input.EXPORTED_TREE,
                    "shell import " + FILE,
                    (run, tree, client) -> tree.countWith(Perms.ALL, client)),
            onTree(
                    "restore",
                    Optional.empty(),
                    "restore /tree --to /copy --from CONFIG --at latest --yes",
                    (run, tree, client) -> new SampleTree("/copy", tree.size()).countWith(Perms.ALL, client)),
            onTree(
                    "history",
                    Optional.empty(),
                    "history /tree --from CONFIG",
                    (run, tree, client) -> run.linesWith(" " + ROOT)),
            new TreeRow(
                    "leader",
                    100,
                    Optional.empty(),
                    Input.ELECTIONS,
                    "leader /tree",
                    (run, tree, client) -> run.linesWith(" " + ROOT + "/")));

    enum Input {
        TREE,
        EXPORTED_TREE,
        ELECTIONS
    }

    interface Check {
        long count(ClientRun run, SampleTree tree, ZooKeeper client)
                throws IOException, KeeperException, InterruptedException;
    }

    private static TreeRow onTree(String name, Optional<String> peer, String line, Check processed) {
        return new TreeRow(name, ZNODES, peer, Input.TREE, line, processed);
    }

    /** Reads the first column of the root's line. */
    private static long znodesInDu(ClientRun run) throws IOException {
        return Files.readAllLines(run.output()).stream()
                .filter(text -> text.endsWith(" " + ROOT))
                .mapToLong(text -> Long.parseLong(text.strip().split(" ", 2)[0].replaceAll("\\D", "")))
                .sum();
    }

    @Override
    public RowOutcome measure(Testbed testbed, int size, boolean isPeer) throws IOException, InterruptedException {
        try (ScratchServer server = testbed.startServer()) {
            String direct = server.process().connectString();
            SampleTree tree = new SampleTree(ROOT, size);
            ZooKeeper client = new ZooKeeper(direct, SESSION_TIMEOUT_MILLIS, event -> {});
            try (MatriarchClient candidates = input == Input.ELECTIONS ? new MatriarchClient(direct) : null) {
                switch (input) {
                    case TREE -> tree.create(client);
                    case EXPORTED_TREE -> tree.write(server.file(FILE));
                    case ELECTIONS -> RecipeWorkloads.leadElections(Objects.requireNonNull(candidates), ROOT, size);
                }
                ProcessCommand command = isPeer ? zkCli(server) : matriarch(testbed, server);
                InetSocketAddress address = server.process().clientAddress();
                // leader exits with 1 if the path itself has no candidates.
                int exitCode = input == Input.ELECTIONS ? 1 : 0;
                Cost start = Cost.start(address);
                Optional<ClientRun> run =
                        ClientRun.of(command.in(server.file("")), exitCode, server, testbed.timeLimit());
                if (run.isEmpty()) {
                    return new RowOutcome.TimedOut(testbed.timeLimit());
                }
                Cost cost = start.untilNow(address);
                long count = processed.count(run.get(), tree, client);
                return count == size
                        ? run.get().measured(size, cost)
                        : new RowOutcome.Failed("the result is right for " + count + " of " + size);
            } catch (KeeperException e) {
                throw new IOException(e);
            } finally {
                client.close();
            }
        }
    }

    private ProcessCommand matriarch(Testbed testbed, ScratchServer server) {
        List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
        Path config = server.process().directory().resolve("zoo.cfg");
        words.replaceAll(word -> word.equals("CONFIG") ? config.toString() : word);
        words.addAll(1, List.of("--servers", server.connectString()));
        return ProcessCommand.of(testbed.build().launcher().toString())
                .arguments(words)
                .withJavaHome()
                .env("MATRIARCH_BUILD", "never")
                .env("MATRIARCH_CONTEXT", "none");
    }

    private ProcessCommand zkCli(ScratchServer server) throws IOException {
        Path logging =
                Files.writeString(server.file("logback.xml"), "<configuration><root level=\"OFF\"/></configuration>");
        return ProcessCommand.of(ProcessCommand.JAVA, "-Dlogback.configurationFile=" + logging)
                .arguments("-cp", Installation.apacheLibrary() + "/*", "org.apache.zookeeper.ZooKeeperMain")
                .arguments("-server", server.connectString())
                .arguments(line.substring("shell ".length()).split(" ", -1));
    }
}
