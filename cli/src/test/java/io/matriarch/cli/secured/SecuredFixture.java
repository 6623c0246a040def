package io.matriarch.cli.secured;

import static io.matriarch.cli.secured.SecuredEnsemble.ZNODE;
import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.Background;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the tests of a subclass once for each {@link SecurityMode}, or for those in {@code -Dsecured.modes}, on one shared ensemble. */
@ParameterizedClass(name = "{0}")
@MethodSource("io.matriarch.cli.secured.SecuredFixture#modes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(600)
abstract class SecuredFixture {
    static final String JOB = "/app/job";
    static final String JOB_ELECTION = JOB + "/instances";

    /** The order of tests that disconnect all clients, including the consoles. */
    static final int LAST = Integer.MAX_VALUE;

    @Parameter
    SecurityMode mode;

    SecuredEnsemble ensemble;
    Caller admin;
    Caller owner;
    Caller stranger;

    private Terminal.Daemon console;
    private int names;

    static Stream<SecurityMode> modes() {
        String selected = System.getProperty("secured.modes");
        return selected == null
                ? Stream.of(SecurityMode.values())
                : Stream.of(selected.split(",")).map(SecurityMode::valueOf);
    }

    /** Returns additional lines for zoo.cfg. */
    String settings() {
        return "";
    }

    @BeforeParameterizedClassInvocation
    void start(SecurityMode next, @TempDir Path directory) throws Exception {
        ensemble = new SecuredEnsemble(next, directory);
        admin = ensemble.admin;
        owner = ensemble.owner;
        stranger = ensemble.stranger;
        console = null;
        ensemble.start(settings());
    }

    @AfterParameterizedClassInvocation
    void stop() {
        ensemble.close();
    }

    /** Creates a znode of the owner with the child "hidden-name". */
    String newSubtree() throws Exception {
        String path = "/app/tree" + ++names;
        ensemble.create(path, path + "/hidden-name");
        return path;
    }

    Path clientConfiguration(Caller caller) throws IOException {
        return Files.write(
                newPath(),
                caller.clientSettings().entrySet().stream()
                        .map(Object::toString)
                        .toList());
    }

    /** Opens a session that appears in all listings of ephemeral znodes and watches. */
    RawClient activeOwner() throws Exception {
        RawClient client = owner.connect();
        client.create(ZNODE + "/ephemeral", new byte[0], ensemble.ownerAcl(), CreateMode.EPHEMERAL);
        client.exists(ZNODE, true);
        return client;
    }

    Path newPath() {
        return ensemble.directory.resolve("file" + ++names);
    }

    /** Starts a job of the owner that runs only on request, and waits until it leads. */
    Terminal.Daemon startJob() throws Exception {
        String month =
                Integer.toString(LocalDate.now(ZoneOffset.UTC).plusMonths(6).getMonthValue());
        Terminal.Daemon job = owner.start(
                "elect --session-timeout 60s --path " + JOB + " --cron",
                "0 0 1 " + month + " *",
                "--",
                "echo",
                "job ran");
        job.awaitText("next scheduled time");
        await().atMost(SecuredEnsemble.BOUND)
                .until(() -> owner.attempt("leader --path", JOB).exitCode() == 0);
        return job;
    }

    /** The API of a console, and a caller who may use it for the owner's znodes. */
    record Console(String api, Caller user) {
        Caller.Reply send(String method, String route, String body) throws Exception {
            return user.send(method, api + route, body);
        }
    }

    Console builtIn() {
        return new Console(ensemble.adminUrl(1) + "/console/api/v1", owner);
    }

    List<Console> consoles() throws IOException {
        return List.of(builtIn(), new Console(separateConsole(), owner));
    }

    /** Returns the API of a console that has the administrator's context. Its users share the stranger's certificate or login. */
    String separateConsole() throws IOException {
        if (console == null) {
            Path users = clientConfiguration(stranger);
            console = admin.start(
                            "console --timeout 60s --port 0 --allow-writes --user-configuration",
                            users,
                            "--context",
                            admin.context())
                    .awaitText("http://.*/\n");
        }
        return console.process().output().strip() + "api/v1";
    }

    /** Reads a stream up to the first line that contains {@code last}, closes it, and returns all that it has read. */
    static String readUntil(Stream<String> lines, String last) throws Exception {
        List<String> read = new CopyOnWriteArrayList<>();
        try (lines) {
            boolean isFound = Background.supply(() -> lines.peek(read::add).anyMatch(line -> line.contains(last)))
                    .completeOnTimeout(false, 1, TimeUnit.MINUTES)
                    .get();
            assertThat(isFound).as("'%s' in %s", last, read).isTrue();
        }
        return String.join("\n", read);
    }
}
