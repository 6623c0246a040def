package io.matriarch.cli.elect;

import io.matriarch.testkit.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A server for one test, and the {@code elect} processes that the test starts on it. */
final class ElectFixture implements BeforeEachCallback, AfterEachCallback {
    static final String PATH = "/election";
    static final String IDLE = "while :; do sleep 0.1; done";

    private final List<RunningElect> elects = new ArrayList<>();
    private TestEnsemble ensemble;

    @Override
    public void beforeEach(ExtensionContext context) {
        ensemble = TestEnsemble.start(1);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        elects.forEach(RunningElect::kill);
        ensemble.close();
    }

    TestEnsemble ensemble() {
        return ensemble;
    }

    /** Starts an instance with a session timeout of 4 s. An empty script means no command. */
    RunningElect elect(String script, String... options) throws IOException {
        List<String> all = new ArrayList<>(
                List.of("--servers", ensemble.connectString(), "--path", PATH, "--session-timeout", "4s"));
        all.addAll(List.of(options));
        RunningElect elect = new RunningElect(all, script);
        elects.add(elect);
        return elect;
    }

    void deleteCandidates() throws Exception {
        ZooKeeper client = new ZooKeeper(ensemble.connectString(), 30_000, event -> {});
        try {
            for (String child : client.getChildren(PATH, false)) {
                client.delete(PATH + "/" + child, -1);
            }
        } finally {
            client.close();
        }
    }

    /** A zombie counts as exited, because its parent may never reap it. */
    static boolean isRunning(ProcessHandle process) {
        try {
            return process.isAlive()
                    && !Files.readString(Path.of("/proc/" + process.pid() + "/stat"))
                            .contains(") Z ");
        } catch (IOException e) {
            return process.isAlive();
        }
    }
}
