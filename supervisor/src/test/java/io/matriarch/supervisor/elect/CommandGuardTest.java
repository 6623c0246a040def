package io.matriarch.supervisor.elect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.candidate.LastWill;
import io.matriarch.candidate.internal.client.ClientLogin;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The guard kills the command when its owner dies, whether or not it can also close the session. */
@Timeout(60)
@VerifyTier
class CommandGuardTest {
    /** Offers a TLS will, which the shell rejects, and a plaintext will, which it revokes. Then it starts a command and dies. */
    static final class Owner {
        private Owner() {}

        public static void main(String[] args) throws Exception {
            // No JVM can be started with this class path.
            System.setProperty("java.class.path", "x".repeat(200_000));
            CommandGuard guard = new CommandGuard(ClientLogin.plain(), System.out::println);
            List<InetSocketAddress> servers = List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThatIOException()
                        .isThrownBy(() -> guard.take(new LastWill(1, new byte[16], 1000, servers, true)));
                guard.close();
            }
            guard.take(new LastWill(1, new byte[16], 1000, servers, false));
            guard.close();
            guard.expect(UUID.randomUUID().toString());
            // halt() skips the shutdown hooks, so only the guard can kill the command.
            ChildProcess command = ProcessCommand.of("sleep", "100").start();
            guard.protect(command.pid());
            System.out.println("command " + command.pid());
            var _ = System.in.read();
            Runtime.getRuntime().halt(0);
        }
    }

    private static ChildProcess startOwner(String... launcher) {
        return ProcessCommand.java(Owner.class)
                .wrappedIn(List.of(launcher))
                .separateErrors()
                .start();
    }

    @Test
    void guardThatRejectedTheWill_warnsOnce_andStillKillsTheCommand() throws Exception {
        ChildProcess owner = startOwner();
        List<String> warnings = new ArrayList<>();
        String line = owner.reader().readLine();
        for (; !line.startsWith("command "); line = owner.reader().readLine()) {
            warnings.add(line);
        }
        ProcessHandle command = ProcessHandle.of(Long.parseLong(line.substring("command ".length())))
                .orElseThrow();
        try {
            owner.input().close();
            assertThat(new ProcessTree(command, UUID.randomUUID().toString()).isGoneWithin(Duration.ofSeconds(20)))
                    .as("the command was killed")
                    .isTrue();
            assertThat(warnings).singleElement().asString().contains("TLS");
        } finally {
            command.destroyForcibly();
        }
    }

    @Test
    void ownerThatIsPidOne_isWarned() throws Exception {
        String unshare = "unshare --user --map-root-user --pid --fork --mount-proc ";
        assumeTrue(ProcessCommand.shell(unshare + "true").succeeds(), "needs PID namespaces");
        ChildProcess owner = startOwner(unshare.strip().split(" ", -1));
        owner.input().close();
        assertThat(owner.reader().lines())
                .filteredOn(line -> line.contains("PID 1"))
                .singleElement()
                .asString()
                .contains("init process");
    }
}
