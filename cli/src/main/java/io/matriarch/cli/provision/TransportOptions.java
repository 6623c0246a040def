package io.matriarch.cli.provision;

import io.matriarch.cli.provision.directory.EnsembleDirectory;
import io.matriarch.cli.provision.directory.Inventory.Transport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of the commands that copy files to hosts. */
final class TransportOptions {
    @Option(
            names = "--ssh",
            paramLabel = "COMMAND",
            description =
                    "The login command, such as 'ssh -l ops -i KEY', which gets a host and a"
                            + " command as arguments. With 'none', you copy the files. Later commands remember it (default: ssh).")
    private @Nullable String ssh;

    @Option(
            names = "--package",
            paramLabel = "FILE",
            description = "The tarball or Debian package for hosts without Matriarch. Later commands"
                    + " remember it (default: the tarball from which this command runs).")
    private @Nullable Path software;

    /** Stores the options that were specified. */
    void applyTo(EnsembleDirectory directory) throws IOException {
        if (software != null
                && !(Files.isRegularFile(software) && software.toString().matches(".*\\.(deb|tar\\.gz|tgz)"))) {
            throw new IllegalArgumentException("--package " + software + ": expected an existing .tar.gz or .deb file");
        } else if (ssh != null && ssh.isBlank()) {
            throw new IllegalArgumentException("--ssh is empty: expected a command, or 'none'");
        }
        Transport stored = directory.inventory().transport();
        Transport wanted = new Transport(
                ssh == null ? stored.ssh() : ssh,
                software == null ? stored.software() : software.toAbsolutePath().toString());
        if (!wanted.equals(stored)) {
            directory.save(directory.inventory().with(wanted));
        }
    }
}
