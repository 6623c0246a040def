package io.matriarch.cli.provision;

import io.matriarch.provision.ensemble.TransportChange;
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

    TransportChange change() {
        return new TransportChange(ssh, software);
    }
}
