package io.matriarch.cli.provision;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.admin.report.Outcome;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.cli.restore.RestoreCommand;
import io.matriarch.cli.shell.LineEditor;
import io.matriarch.provision.directory.CompanyCertificates;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.PrivateFiles;
import io.matriarch.provision.ensemble.DeployPlan;
import io.matriarch.provision.ensemble.Deployment;
import io.matriarch.provision.ensemble.DirectoryPull;
import io.matriarch.provision.ensemble.Enforcement;
import io.matriarch.provision.ensemble.ManagedEnsemble;
import io.matriarch.wire.text.ShellWords;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code matriarch deploy}: makes the hosts match {@code ensemble.json}. */
@Command(
        name = "deploy",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Make the hosts match the ensemble's description.%n",
            "The command compares each host's settings, JVM options, certificates and version with the directory, and"
                    + " prints its plan. It installs and starts what is missing. After a confirmation, it restarts the servers"
                    + " that differ, one at a time. A server that does not return gets its former state back. Hand edits on a"
                    + " host are shown and kept. Repeat the command after an interruption. A change that is left out,"
                    + " such as an unconfirmed restart, makes the exit code 1.%n",
            ProvisionCommand.EXIT_CODES
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch deploy",
            "  matriarch deploy --dry-run --json",
            "  matriarch deploy --ssh 'ssh -l ops' --package matriarch.deb --yes",
            "  matriarch deploy --from-backup /backup/zk",
            "%ndeploy --package FILE.deb installs the Debian package and Java. It replaces the package's"
                    + " standalone server, unless that has znodes. A host with an older version is upgraded.",
            "%nWithout ssh, copy ensemble/hosts/HOST to each host in your own way, and run ./setup in it."
                    + " Then run matriarch deploy --ssh none, which waits for the servers and protects the root. Its exit"
                    + " code says nothing about the hosts' settings and versions. Later commands then say what to copy,"
                    + " and wait for it. To apply new settings or software, run ./setup update on one host at a time."
        })
public final class DeployCommand extends DirectoryCommand.Only {
    @Option(names = "--yes", description = "Restart servers without asking.")
    private boolean isConfirmed;

    @Option(names = "--dry-run", description = "Print the plan, and change nothing.")
    private boolean isDryRun;

    @Option(names = "--json", description = "Print the plan as one JSON object.")
    private boolean isJson;

    @Option(
            names = "--pull",
            description = "Only update the directory, with the hosts' hand edits and with changes from another copy.")
    private boolean pulls;

    @Option(names = "--overwrite", description = "Discard the hand edits on the hosts.")
    private boolean overwrites;

    @Option(
            names = "--from-backup",
            paramLabel = "DIR",
            description = "Start hosts that all have no data from the latest state of this backup.")
    private @Nullable Path backup;

    @Option(names = "--empty", description = "Found an empty ensemble, although this one has served and lost its data.")
    private boolean foundsAgain;

    @Option(
            names = "--restart-wait",
            paramLabel = "TIME",
            converter = TimeSpan.class,
            defaultValue = "2m",
            description = "The time in which a restarted server must be serving (default: ${DEFAULT-VALUE}).")
    private long returnMillis;

    @Mixin
    private TransportOptions transport = new TransportOptions();

    /** The copy of the directory on which a dry run works. */
    private @Nullable Path scratch;

    /** The output of --json, which has the plan once there is one. */
    private final ObjectNode json = JsonNodeFactory.instance.objectNode();

    @Override
    void conclude(Outcome outcome) {
        if (isJson) {
            print(json.put("applied", outcome == Outcome.DONE && !isDryRun)
                    .put("restartsConfirmed", isConfirmed && !isDryRun)
                    .put(Outcome.FIELD, outcome.id())
                    .toString());
        }
    }

    @Override
    EnsembleDirectory open(Path root) throws IOException {
        if (pulls && (isDryRun || isJson || overwrites || foundsAgain || backup != null)) {
            throw new IllegalArgumentException(
                    "--pull only updates the directory; run deploy with the other options afterward");
        } else if (foundsAgain && backup != null) {
            throw new IllegalArgumentException("--empty contradicts --from-backup; omit one of them");
        } else if (backup != null && !Files.isDirectory(backup)) {
            throw new IllegalArgumentException(
                    "--from-backup " + backup + ": expected a backup's directory on this machine");
        } else if (!isDryRun) {
            return super.open(root);
        }
        Path copy = Files.createTempDirectory("matriarch-plan");
        scratch = copy;
        try {
            return EnsembleDirectory.openCopy(root, copy);
        } catch (IOException | RuntimeException e) {
            PrivateFiles.deleteTree(copy);
            throw e;
        }
    }

    @Override
    void execute(ManagedEnsemble ensemble, StepRunner runner)
            throws OperationException, IOException, InterruptedException {
        track(runner);
        try {
            transport.change().applyTo(ensemble.directory());
            if (!pulls) {
                new CompanyCertificates(ensemble.directory()).requireForDeploy();
            }
            if (ensemble.hosts().isManual()) {
                deployManually(ensemble, runner);
            } else if (pulls) {
                new DirectoryPull(ensemble, this::print).run();
            } else {
                deploy(ensemble, runner);
            }
        } finally {
            if (scratch != null) {
                PrivateFiles.deleteTree(scratch);
            }
        }
    }

    private void deployManually(ManagedEnsemble ensemble, StepRunner runner)
            throws OperationException, IOException, InterruptedException {
        if (pulls || isDryRun || isJson || overwrites || foundsAgain || backup != null) {
            throw new IllegalArgumentException(
                    "that option needs access to the hosts; name a login command with --ssh");
        } else if (!ensemble.inventory().founded()) {
            report("Founding a new, EMPTY ensemble.");
        }
        ensemble.deployManually();
        finish(ensemble, runner, false);
        print(
                "With --ssh none, deploy has only written the hosts' files. It is unknown whether the hosts have these"
                        + " settings, this version and the backup. To apply a change, run ./setup update on one server at a time.");
    }

    private void deploy(ManagedEnsemble ensemble, StepRunner runner)
            throws OperationException, IOException, InterruptedException {
        Deployment deployment = new Deployment(
                ensemble,
                runner,
                new Deployment.Options(isDryRun, overwrites, foundsAgain, hasOption("--package"), backup, returnMillis),
                this::restore);
        DeployPlan plan = deployment.plan();
        plan.lines().forEach(isDryRun && !isJson ? this::print : this::report);
        if (!plan.updatedServers().isEmpty() && !ensemble.survivesARestart()) {
            report("Warning: with fewer than three voters, each restart interrupts the service.");
        }
        new CompanyCertificates(ensemble.directory()).problems().forEach(problem -> report("Warning: " + problem));
        json.setAll(plan.toJson());
        if (!isDryRun) {
            deployment.apply(plan, isConfirmed || plan.updatedServers().isEmpty() || confirm());
            finish(ensemble, runner, plan.start() == DeployPlan.Start.EMPTY);
            // The output of the hosts has pushed the plan off the screen.
            plan.warnings().forEach(warning -> report("Warning: " + warning));
        } else if (!plan.unknownHosts().isEmpty()) {
            throw new OperationException(
                    Outcome.UNKNOWN,
                    "the plan is incomplete, because deploy cannot inspect " + String.join(", ", plan.unknownHosts())
                            + ". Correct the cause, and run the command again.");
        }
    }

    private boolean restore(Path from, Path dataDirectory) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int exitCode = new CommandLine(new RestoreCommand())
                .setOut(writer)
                .setErr(writer)
                .execute("--from=" + from, "--at=latest", "--data-dir=" + dataDirectory, "--yes");
        // The rest of the output has the steps that deploy takes over.
        output.toString()
                .lines()
                .takeWhile(line -> !line.startsWith("Restored the database to") && !line.startsWith("Usage:"))
                .forEach(this::report);
        return exitCode == 0;
    }

    private boolean confirm() {
        String answer = isJson || !LineEditor.hasTerminal()
                ? null
                : Objects.requireNonNull(System.console()).readLine("Restart these servers, one at a time? [y/N] ");
        return answer != null && answer.strip().matches("(?i)y(es)?");
    }

    private void finish(ManagedEnsemble ensemble, StepRunner runner, boolean hasFounded) throws InterruptedException {
        Consumer<String> output = isJson ? this::report : this::print;
        output.accept("The ensemble is serving at "
                + ensemble.inventory().addresses().stream().map(String::valueOf).collect(Collectors.joining(",")));
        output.accept("Check it with: matriarch ensemble status --context "
                + ShellWords.quoted(ensemble.directory().admin()));
        Enforcement.of(ensemble, runner).warnIfIgnored(runner);
        if (hasFounded) {
            report("Now keep an encrypted copy of " + ensemble.directory().root() + ".");
        }
    }
}
