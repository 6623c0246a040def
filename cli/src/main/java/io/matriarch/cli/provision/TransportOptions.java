package io.matriarch.cli.provision;

import io.matriarch.cli.provision.directory.EnsembleDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

import io.matriarch.cli.provision.directory.Inventory.App;
import io.matriarch.cli.provision.directory.Inventory.Role;
import io.matriarch.cli.provision.directory.Inventory.Rotation;
import io.matriarch.cli.provision.directory.Inventory.Server;
import io.matriarch.cli.provision.directory.Inventory.Transport;
import io.matriarch.cli.provision.directory.Certificates;
import io.matriarch.admin.member.Operator;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.connection.TimeLimit;
import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.cli.contact.Context;
import io.matriarch.cli.terminal.Table;
import io.matriarch.core.quorum.Member;
import io.matriarch.core.quorum.Configuration;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import picocli.CommandLine.Parameters;

/** The options of the commands that copy files to hosts. */
final class TransportOptions {
    @Option(names = "--ssh", paramLabel = "COMMAND", description = "The login command, such as 'ssh -l ops -i KEY', which gets a host and a"
            + " command as arguments. With 'none', you copy the files. Later commands remember it (default: ssh).")
    private @Nullable String ssh;

    @Option(names = "--package", paramLabel = "FILE", description = "The tarball or Debian package for hosts without Matriarch. Later commands"
            + " remember it (default: the tarball from which this command runs).")
    private @Nullable Path software;

    /** Stores the options that were specified. */
    void applyTo(EnsembleDirectory directory) throws IOException {
        if (software != null && !(Files.isRegularFile(software) && software.toString().matches(".*\\.(deb|tar\\.gz|tgz)"))) {
            throw new IllegalArgumentException("--package " + software + ": expected an existing .tar.gz or .deb file");
        } else if (ssh != null && ssh.isBlank()) {
            throw new IllegalArgumentException("--ssh is empty: expected a command, or 'none'");
        }
        Transport stored = directory.inventory().transport();
        Transport wanted = new Transport(ssh == null ? stored.ssh() : ssh, software == null ? stored.software() : software.toAbsolutePath().toString());
        if (!wanted.equals(stored)) {
            directory.save(directory.inventory().with(wanted));
        }
    }
}
