package io.matriarch.candidate.internal.will;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import io.matriarch.candidate.ApacheServer;
import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.LastWill;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A process that dies leaves its place at once; one that lives never loses its session by its witness. Real processes, Apache's server. */
@Timeout(120)
@VerifyTier
class LastWillTest {
    /** Of the sessions: nothing here waits so long. */
    private static final int TIMEOUT_MILLIS = 600_000;

    private static final String RACE = "/race";
    private static final String MINE = "/mine";
    private static final String BASH = "/bin/bash";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    private ApacheServer server;
    private ZooKeeper observer;
    private final List<ZooKeeper> owners = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();
    private final Map<Process, ProcessHandle> witnesses = new HashMap<>();

    @BeforeEach
    void start() throws Exception {
        server = ApacheServer.start(directory, TIMEOUT_MILLIS);
        observer = server.client();
    }

    @AfterEach
    void stop() throws Exception {
        processes.forEach(LastWillTest::end);
        for (ProcessHandle witness : witnesses.values()) {
            witness.descendants().forEach(ProcessHandle::destroyForcibly);
            witness.destroyForcibly();
        }
        for (ZooKeeper owner : owners) {
            owner.close();
        }
        observer.close();
        server.close();
    }

    /** With its witness, which would try for long to reach a server that is gone. */
    private static void end(Process process) {
        List<ProcessHandle> family = process.descendants().toList();
        process.destroyForcibly();
        family.forEach(ProcessHandle::destroyForcibly);
    }

    /** One that leads, and has left a will. */
    private Process leader() throws IOException {
        Process leader = candidate(List.of());
        assertLeads(leader.inputReader());
        witnesses.put(leader, witnessOf(leader, -1));
        return leader;
    }

    private Process candidate(List<String> javaOptions) throws IOException {
        return start(javaCommand(javaOptions));
    }

    private ProcessCommand javaCommand(List<String> javaOptions) {
        return ProcessCommand.java(MortalCandidate.class, javaOptions.toArray(String[]::new))
                .arguments(server.address(), RACE, Integer.toString(TIMEOUT_MILLIS));
    }

    private static void assertLeads(BufferedReader output) throws IOException {
        assertThat(List.of(output.readLine(), output.readLine())).containsExactlyInAnyOrder("will", "leads");
    }

    private Process start(ProcessCommand command) {
        Process process = command.separateErrors().start().process();
        processes.add(process);
        return process;
    }

    private static ProcessHandle witnessOf(Process leader, long other) {
        return await("a witness")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(1))
                .until(
                        () -> leader.children()
                                .filter(child -> child.pid() != other)
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private void awaitEnd(String znode) throws Exception {
        CompletableFuture<Void> gone = new CompletableFuture<>();
        if (observer.exists(znode, event -> gone.complete(null)) != null) {
            assertThat(gone).succeedsWithin(TIMEOUT);
        }
    }

    private String place() throws Exception {
        return RACE + "/" + observer.getChildren(RACE, false).get(0);
    }

    @Test
    void leaderKilledByForce_isFollowedLongBeforeItsSessionWouldEnd() throws Exception {
        Process leader = leader();
        try (Candidacy next = Candidacy.builder(server.address(), RACE).start()) {
            assertThat(next.awaitLeadership(Duration.ofMillis(300))).isEmpty();
            leader.destroyForcibly();
            assertThat(next.awaitLeadership(TIMEOUT)).isPresent();
        }
    }

    @Test
    void witnessThatIsKilled_isReplaced_andTheSessionLivesOn() throws Exception {
        Process leader = leader();
        ProcessHandle witness = witnessOf(leader, -1);
        witness.destroyForcibly();
        BufferedReader output = leader.inputReader();
        assertThat(output.readLine()).isEqualTo("no will");
        assertThat(output.readLine()).isEqualTo("will");
        witnesses.put(leader, witnessOf(leader, witness.pid()));
        assertThat(observer.getChildren(RACE, false)).hasSize(1);
        String place = place();
        leader.destroyForcibly();
        awaitEnd(place);
    }

    /** The kernel wakes the witness when a thread of the leader ends, too. */
    @Test
    void witnessThatIsWokenWhileTheLeaderLives_closesNothing() throws Exception {
        Process leader = leader();
        ProcessHandle witness = witnessOf(leader, -1);
        signal("USR1", witness.pid());
        assertThat(leader.waitFor(500, TimeUnit.MILLISECONDS)).isFalse();
        assertThat(witness.isAlive()).isTrue();
        assertThat(observer.getChildren(RACE, false)).hasSize(1);
        String place = place();
        leader.destroyForcibly();
        awaitEnd(place);
    }

    /**
     * The kernel closes a killed process's pipe only after it has freed the memory. To stay in that state however late the witness runs,
     * the test holds the pipe open and gives the leader a parent that never reaps it.
     */
    @Test
    void leaderWithALargeHeap_isReplacedBeforeItsMemoryIsFreed() throws Exception {
        assumeThat(Path.of("/usr/bin/setpriv")).exists();
        List<String> command = List.of("/bin/sh", "-c", "exec 3<&0; \"$@\" <&3 & exec sleep 600", "sh");
        Process parent = start(javaCommand(List.of()).wrappedIn(command));
        assertLeads(parent.inputReader());
        ProcessHandle leader = parent.children().findFirst().orElseThrow();
        ProcessHandle witness = leader.children().findFirst().orElseThrow();
        witnesses.put(parent, witness);
        Path pipe = Files.readSymbolicLink(Path.of("/proc/" + witness.pid() + "/fd/0"));
        String place = place();
        try (OutputStream end = sameEnd(leader, pipe)) {
            leader.destroyForcibly();
            awaitEnd(place);
            end.flush();
        }
    }

    private static OutputStream sameEnd(ProcessHandle process, Path pipe) throws IOException {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/" + process.pid() + "/fd"))) {
            for (Path descriptor : descriptors.toList()) {
                if (Files.isSymbolicLink(descriptor)
                        && Files.readSymbolicLink(descriptor).equals(pipe)) {
                    return Files.newOutputStream(descriptor, StandardOpenOption.WRITE);
                }
            }
        }
        throw new AssertionError("the leader has no " + pipe);
    }

    @Test
    void pausedLeader_keepsItsSession() throws Exception {
        Process leader = leader();
        signal("STOP", leader.pid());
        assertThat(leader.waitFor(1, TimeUnit.SECONDS)).isFalse();
        assertThat(observer.getChildren(RACE, false)).hasSize(1);
        signal("CONT", leader.pid());
        String place = place();
        leader.destroyForcibly();
        awaitEnd(place);
    }

    /** Only one signal that waits for a process means that it will die. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void pausedLeaderWithOtherSignalsPending_keepsItsSession() throws Exception {
        Process leader = leader();
        ProcessHandle witness = witnessOf(leader, -1);
        signal("STOP", leader.pid());
        // SIGUSR1 kills the leader unless all its threads have stopped, and a thread stops only when it gets a CPU.
        await().until(() -> isStopped(leader));
        signal("USR1", leader.pid());
        signal("USR2", leader.pid());
        signal("USR1", witness.pid());
        assertThat(leader.waitFor(500, TimeUnit.MILLISECONDS)).isFalse();
        assertThat(observer.getChildren(RACE, false)).hasSize(1);
        String place = place();
        leader.destroyForcibly();
        awaitEnd(place);
    }

    private static boolean isStopped(Process process) throws IOException {
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + process.pid() + "/task"))) {
            return threads.allMatch(thread -> {
                try {
                    return Files.readString(thread.resolve("stat")).contains(") T ");
                } catch (IOException exited) {
                    return false;
                }
            });
        }
    }

    @Test
    void leaderInADebugger_keepsItsSession() throws Exception {
        Process leader =
                candidate(List.of("-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0"));
        String listening = leader.inputReader().readLine(); // Listening for transport dt_socket at address: 12345
        assertLeads(leader.inputReader());
        witnesses.put(leader, witnessOf(leader, -1));
        AttachingConnector debugger = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(connector -> connector.transport().name().equals("dt_socket"))
                .findFirst()
                .orElseThrow();
        Map<String, Connector.Argument> arguments = debugger.defaultArguments();
        arguments.get("port").setValue(listening.substring(listening.lastIndexOf(' ') + 1));
        arguments.get("hostname").setValue("127.0.0.1");
        VirtualMachine machine = debugger.attach(arguments);
        machine.suspend();
        signal("USR1", witnessOf(leader, -1).pid());
        assertThat(leader.waitFor(500, TimeUnit.MILLISECONDS)).isFalse();
        assertThat(observer.getChildren(RACE, false)).hasSize(1);
        machine.dispose();
        String place = place();
        leader.destroyForcibly();
        awaitEnd(place);
    }

    private void signal(String name, long to) throws Exception {
        assertThat(start(ProcessCommand.of("/bin/kill", "-" + name, Long.toString(to)))
                        .waitFor())
                .isZero();
    }

    @Test
    void sessionThatIsClosed_takesItsWitnessWithIt() throws Exception {
        Process leader = leader();
        ProcessHandle witness = witnessOf(leader, -1);
        leader.getOutputStream().write('\n');
        leader.getOutputStream().flush();
        assertThat(witness.onExit()).succeedsWithin(TIMEOUT);
    }

    /** Starts a candidate in a new PID namespace whose PID 1 is {@code script}. Its output includes its warnings. */
    private Process container(String script) throws Exception {
        String unshare = "unshare --user --map-root-user --pid --fork --mount-proc ";
        assumeThat(start(ProcessCommand.of(BASH, "-c", unshare + "true")).waitFor())
                .as("PID namespaces are available")
                .isZero();
        List<String> command = new ArrayList<>(List.of(BASH, "-c", "exec " + unshare + "\"$@\" 2>&1", "container"));
        command.addAll(List.of("sh", "-c", script, "init"));
        return start(javaCommand(List.of()).wrappedIn(command));
    }

    @ParameterizedTest
    @ValueSource(strings = {"exec \"$@\"", "\"$@\"; exit $?"})
    void containerThatEndsWithTheProcess_reportsNoLastWill(String script) throws Exception {
        Process container = container(script);
        assertThat(container
                        .inputReader()
                        .lines()
                        .filter(line -> line.contains("will"))
                        .findFirst())
                .get()
                .asString()
                .contains("no last will", "PID 1", "sidecar", "init process");
        container.getOutputStream().close();
        assertThat(container.inputReader().lines()).doesNotContain("will");
    }

    @Test
    void containerThatOutlivesTheProcess_hasALastWill() throws Exception {
        Process container = container("\"$@\"; sleep 100");
        assertThat(container
                        .inputReader()
                        .lines()
                        .filter(line -> line.matches("will|leads"))
                        .limit(2))
                .hasSize(2);
        String place = place();
        container.children().flatMap(ProcessHandle::children).forEach(ProcessHandle::destroyForcibly);
        awaitEnd(place);
    }

    // --- any program: whoever starts the witness may do with its end of the pipe what it likes -------------------

    /**
     * A program in bash that leaves a will for the session of {@code owner}, and then goes on as {@code last} says. Its end of the
     * pipe is its descriptor 4, and $! the witness.
     */
    private Process program(ZooKeeper owner, byte[] password, String last) throws IOException {
        return program(new LastWill(owner.getSessionId(), password, TIMEOUT_MILLIS, List.of(address()), false), last);
    }

    private InetSocketAddress address() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port());
    }

    private Process program(LastWill will, String last) throws IOException {
        Process program = start(ProcessCommand.of(
                BASH,
                "-c",
                "exec 4> >(exec " + BASH + " -c \"$1\" witness); echo $!; printf '%s' \"$2\" >&4; read -r line; "
                        + last,
                "program",
                WitnessShell.program(),
                will.line()));
        ProcessHandle witness = handle(program.inputReader().readLine());
        witnesses.put(program, witness);
        assertThat(program.inputReader().readLine()).isEqualTo("will");
        program.getOutputStream().write('\n');
        program.getOutputStream().flush();
        return program;
    }

    private static ProcessHandle handle(String pid) {
        return ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    }

    private ZooKeeper owner() throws Exception {
        ZooKeeper owner = new ZooKeeper(server.address(), TIMEOUT_MILLIS, event -> {});
        owners.add(owner);
        owner.create(MINE, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        return owner;
    }

    @Test
    void programThatCallsExec_keepsItsSession_untilItDies() throws Exception {
        ZooKeeper owner = owner();
        Process program = program(owner, owner.getSessionPasswd(), "echo on; exec sleep 100");
        assertThat(program.inputReader().readLine()).isEqualTo("on");
        assertThat(program.waitFor(500, TimeUnit.MILLISECONDS)).isFalse();
        assertThat(observer.exists(MINE, false)).isNotNull();
        program.destroyForcibly();
        awaitEnd(MINE);
    }

    @Test
    void programThatClosesThePipeAndLives_keepsItsSession() throws Exception {
        ZooKeeper owner = owner();
        Process program = program(owner, owner.getSessionPasswd(), "exec 4>&-; wait $!; echo ended; exec sleep 100");
        assertThat(program.inputReader().readLine()).isEqualTo("ended");
        assertThat(observer.exists(MINE, false)).isNotNull();
    }

    @Test
    void childThatInheritedThePipe_keepsTheSessionWhileItLives() throws Exception {
        ZooKeeper owner = owner();
        Process program = program(owner, owner.getSessionPasswd(), "sleep 100 & echo $!; kill -KILL $$");
        ProcessHandle child = handle(program.inputReader().readLine());
        assertThat(program.onExit()).succeedsWithin(TIMEOUT);
        assertThat(witnesses.get(program).isAlive()).isTrue();
        assertThat(observer.exists(MINE, false)).isNotNull();
        child.destroyForcibly();
        awaitEnd(MINE);
    }

    @Test
    void wrongPassword_closesNothing() throws Exception {
        ZooKeeper owner = owner();
        Process program = program(owner, new byte[16], "kill -KILL $$");
        assertThat(witnesses.get(program).onExit()).succeedsWithin(TIMEOUT);
        assertThat(observer.exists(MINE, false)).isNotNull();
    }

    /** A connection to a host that is gone takes minutes to fail; here nobody takes any more of them. */
    @Test
    void firstServerThatTakesNoConnection_doesNotKeepTheOthersFromClosingTheSession() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                SocketChannel first = SocketChannel.open(silent.getLocalSocketAddress());
                SocketChannel second = SocketChannel.open(silent.getLocalSocketAddress())) {
            assumeThat(first.isConnected() && second.isConnected()).isTrue();
            InetSocketAddress full = (InetSocketAddress) silent.getLocalSocketAddress();
            ZooKeeper owner = owner();
            program(
                    new LastWill(
                            owner.getSessionId(),
                            owner.getSessionPasswd(),
                            TIMEOUT_MILLIS,
                            List.of(full, address()),
                            false),
                    "kill -KILL $$");
            awaitEnd(MINE);
        }
    }

    @Test
    void deadServer_isNotRetriedAfterAnotherHasResponded() throws Exception {
        InetSocketAddress dead;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            dead = (InetSocketAddress) free.getLocalSocketAddress();
        }
        ZooKeeper owner = owner();
        List<InetSocketAddress> servers = List.of(dead, address());
        Process program = program(
                new LastWill(owner.getSessionId(), owner.getSessionPasswd(), TIMEOUT_MILLIS, servers, false),
                "kill -KILL $$");
        awaitEnd(MINE);
        assertThat(witnesses.get(program).onExit()).succeedsWithin(TIMEOUT);
    }
}
