package io.matriarch.cli.provision;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.wire.text.ShellWords;
import java.io.IOException;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code matriarch deploy}: installs and starts the servers. */
@Command(
        name = "deploy",
        mixinStandardHelpOptions = true,
        description = {
            "Install and start the servers that init has described.%n",
            "The command copies each host's directory over ssh, and runs its setup script. It then waits"
                    + " until all servers are serving, and protects the root znode and the applications."
                    + " Repeat it after an interruption or a restore, or"
                    + " to set up a member whose host or disk was wiped. It never restarts or upgrades a server, and"
                    + " refuses a host with another server's data.%n",
            ProvisionCommand.EXIT_CODES
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch deploy",
            "  matriarch deploy --ssh 'ssh -l ops' --package matriarch.deb",
            "%ndeploy --package FILE.deb installs the Debian package and Java. It replaces the package's"
                    + " standalone server, unless that has znodes. A host that has Matriarch already keeps its"
                    + " version.",
            "%nWithout ssh, copy ensemble/hosts/HOST to each host in your own way, and run ./setup in it."
                    + " Then run matriarch deploy --ssh none, which waits for the servers and protects the root. Later"
                    + " commands then say what to copy, and wait for it."
        })
public final class DeployCommand extends DirectoryCommand.Only {
    @Mixin
    private TransportOptions transport = new TransportOptions();

    @Override
    void execute(ManagedEnsemble ensemble, StepRunner runner)
            throws OperationException, IOException, InterruptedException {

        transport.applyTo(ensemble.directory());
        ensemble.deploy();
        Enforcement.of(ensemble, runner).warnIfIgnored(runner);
        print("The ensemble is serving at "
                + ensemble.inventory().addresses().stream().map(String::valueOf).collect(Collectors.joining(",")));
        print("Check it with: matriarch ensemble status --context "
                + ShellWords.quoted(ensemble.directory().admin()));
    }
}
