package io.matriarch.compat.parity;

import io.matriarch.harness.ensemble.ChildProcesses;
import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.ensemble.TlsSetup;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.tls.Extension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The files that all trials of a run use: native programs, certificates and the JVM's DNS settings.
 *
 * @param directory is in memory, so that the trials and other users of the machine do not delay each other's fsyncs
 */
public record SharedFixtures(Path directory, TlsSetup tls) {
    public static SharedFixtures create() throws IOException {
        Path directory = ChildProcesses.temporaryDirectory(Path.of("/dev/shm"), "parity");
        // /dev/shm may forbid executables.
        Path programs = ChildProcesses.temporaryDirectory("parity");
        Files.createSymbolicLink(directory.resolve("programs"), programs);
        SharedFixtures fixtures = new SharedFixtures(directory, new TlsSetup(directory.resolve("tls")));
        compile("link_emulator.c", fixtures.linkEmulator());
        compile("machine_faults.c", fixtures.faultLibrary(), "-shared", "-fPIC", "-ldl", "-pthread");
        for (int id = 1; id <= HostNetwork.MAX_HOSTS; id++) {
            fixtures.tls.issue("server" + id, Extension.alternativeNames("dns:" + HostNetwork.name(id)));
        }
        fixtures.tls.issue("client");
        // These are the values of Matriarch's launcher. With the JDK's 30 s, a short DNS outage would never reach
        // ZooKeeper.
        Files.writeString(fixtures.dnsSettings(), "networkaddress.cache.ttl=1\nnetworkaddress.cache.negative.ttl=1\n");
        return fixtures;
    }

    Path linkEmulator() {
        return directory.resolve("programs/link_emulator");
    }

    Path faultLibrary() {
        return directory.resolve("programs/machine_faults.so");
    }

    Path dnsSettings() {
        return directory.resolve("dns.security");
    }

    Path keyStore(String name) {
        return tls.trust().resolveSibling(name + ".p12");
    }

    private static void compile(String source, Path output, String... options) {
        Path file = Installation.home()
                .orElseThrow()
                .resolve("tooling/compat/src/test/native")
                .resolve(source);
        ProcessCommand.of("cc", "-O2", "-o", output.toString(), file.toString())
                .arguments(options)
                .run()
                .checked();
    }
}
