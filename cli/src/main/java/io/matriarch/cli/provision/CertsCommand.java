package io.matriarch.cli.provision;

import static io.matriarch.provision.directory.CommandHints.command;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.admin.report.Outcome;
import io.matriarch.cli.terminal.Table;
import io.matriarch.provision.directory.App;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.IssuedCertificate;
import io.matriarch.provision.ensemble.CertificateOperations;
import io.matriarch.provision.ensemble.ManagedEnsemble;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code matriarch certs}: the life of certificates and authorities. */
@Command(
        name = "certs",
        mixinStandardHelpOptions = true,
        description = "List and renew certificates, and rotate their authorities.",
        commandListHeading = "%nCommands:%n",
        subcommands = {CertsCommand.Status.class, CertsCommand.Renew.class, CertsCommand.Rotate.class})
public final class CertsCommand extends ProvisionCommand.Group {
    static String handOut(EnsembleDirectory directory) {
        List<String> foreign = directory.inventory().apps().stream()
                .filter(app -> app.custody() == App.Custody.FOREIGN && !app.revoked())
                .map(App::name)
                .toList();
        return "Copy these directories to where they are used, and restart their clients:\n"
                + Stream.concat(
                                directory.inventory().blueprint().backup() == null
                                        ? Stream.of(directory.admin(), directory.backup())
                                        : Stream.of(directory.admin()),
                                directory.inventory().activeApps().stream().map(directory::of))
                        .map(path -> "\n  " + path)
                        .collect(Collectors.joining())
                + (foreign.isEmpty()
                        ? ""
                        : "\n\nThese names were added elsewhere, and have no new certificate: "
                                + String.join(", ", foreign) + ". To issue one, run: "
                                + command("app add NAME --role ROLE", directory.root()));
    }

    private static LocalDate day(IssuedCertificate certificate) {
        return LocalDate.ofInstant(certificate.expiry(), ZoneOffset.UTC);
    }

    @Command(
            name = "status",
            mixinStandardHelpOptions = true,
            description = {
                "List the certificates, and the servers and clients that use other ones.%n",
                "The command fails if a server or a connected client has a certificate that is not in the directory,"
                        + " if a rotation is unfinished, or if a certificate expires within 30 days or a third of its"
                        + " lifetime, whichever is shorter.%n",
                ProvisionCommand.EXIT_CODES
            },
            footerHeading = "%nExamples:%n",
            footer = {"  matriarch certs status"})
    static final class Status extends DirectoryCommand.Only {
        @Option(names = "--json", description = "Print one JSON object.")
        private boolean isJson;

        private final ObjectNode json = JsonNodeFactory.instance.objectNode().put("ok", false);

        @Override
        EnsembleDirectory open(Path root) throws IOException {
            return EnsembleDirectory.openToRead(root);
        }

        @Override
        void execute(ManagedEnsemble ensemble, StepRunner runner)
                throws OperationException, IOException, InterruptedException {
            Path root = ensemble.directory().root();
            CertificateOperations.Status status = CertificateOperations.status(ensemble);
            if (isJson) {
                describe(root, status);
            } else {
                printText(root, status);
            }
            String reasons = reasons(status).collect(Collectors.joining("\n  ", "\n  ", ""));
            if (status.outcome() != Outcome.DONE) {
                throw new OperationException(
                        status.outcome(),
                        (status.outcome() == Outcome.UNKNOWN
                                        ? "some servers could not be checked:"
                                        : "the certificates need attention:")
                                + reasons);
            }
        }

        private static Stream<String> reasons(CertificateOperations.Status status) {
            return Stream.concat(status.problems().stream(), status.unchecked().stream());
        }

        @Override
        void conclude(Outcome outcome) {
            if (isJson) {
                print(json.put("ok", outcome == Outcome.DONE)
                        .put(Outcome.FIELD, outcome.id())
                        .toString());
            }
        }

        private void describe(Path root, CertificateOperations.Status status) {
            reasons(status).forEach(json.putArray("problems")::add);
            ArrayNode certificates = json.putArray("certificates");
            for (IssuedCertificate each : status.certificates()) {
                certificates
                        .addObject()
                        .put("file", root.relativize(each.file()).toString())
                        .put("expires", each.expiry().toString())
                        .put("subject", each.subject());
            }
        }

        private void printText(Path root, CertificateOperations.Status status) {
            List<IssuedCertificate> all = status.certificates();
            print(
                    switch (status.outcome()) {
                        case DONE -> "All servers and connected clients use these certificates.\n";
                        case UNKNOWN -> "Not all servers could be checked, for the reasons below the table.\n";
                        case NOT_DONE, PARTLY_DONE ->
                            "The certificates need attention, for the reasons below the table.\n";
                    });
            Table table = new Table();
            table.text(
                    "file",
                    all.stream()
                            .map(each -> root.relativize(each.file()).toString())
                            .toList());
            table.text("expires", all.stream().map(each -> day(each).toString()).toList());
            table.text("subject", all.stream().map(IssuedCertificate::subject).toList());
            table.lines().forEach(this::print);
        }
    }

    @Command(
            name = "renew",
            mixinStandardHelpOptions = true,
            description = {
                "Replace all keys and certificates, without a restart.%n",
                "The authorities stay, so the old certificates work until they expire. The command copies the"
                        + " servers' files, and waits until each server has loaded them. You copy those of the clients.%n",
                ProvisionCommand.EXIT_CODES
            },
            footerHeading = "%nExamples:%n",
            footer = {"  matriarch certs renew"})
    static final class Renew extends DirectoryCommand.Only {
        @Mixin
        private TransportOptions transport = new TransportOptions();

        @Override
        void execute(ManagedEnsemble ensemble, StepRunner runner)
                throws OperationException, IOException, InterruptedException {
            IssuedCertificate renewed = CertificateOperations.renew(ensemble, runner, transport.change());
            print("All servers use new certificates, which expire on " + day(renewed) + ".");
            print(handOut(ensemble.directory()));
        }
    }

    @Command(
            name = "rotate",
            mixinStandardHelpOptions = true,
            description = {
                "Replace both authorities and all certificates, without a restart.%n",
                "The first run makes the servers trust the old and the new authorities, and writes new files for"
                        + " the clients. When all clients use those, run it with --finish. The servers then change their"
                        + " own certificates, and reject all old ones. Every member must be running.%n",
                ProvisionCommand.EXIT_CODES
            },
            footerHeading = "%nExamples:%n",
            footer = {"  matriarch certs rotate", "  matriarch certs rotate --finish"})
    static final class Rotate extends DirectoryCommand.Only {
        @Mixin
        private TransportOptions transport = new TransportOptions();

        @Option(names = "--finish", description = "Stop trusting the old authorities.")
        private boolean finishes;

        @Option(
                names = "--force",
                description = "With --finish, continue although clients are connected with other certificates.")
        private boolean isForced;

        @Override
        void execute(ManagedEnsemble ensemble, StepRunner runner)
                throws OperationException, IOException, InterruptedException {
            Path root = ensemble.directory().root();
            CertificateOperations.rotate(ensemble, runner, transport.change(), finishes, isForced);
            if (finishes) {
                print("The rotation is complete, and no server trusts the old authorities.");
                print("If a key was stolen, also give the clients their new ca.pem.");
            } else {
                print("The servers trust the old and the new authorities.\n" + handOut(ensemble.directory()));
                print("\nThen run: " + command("certs rotate --finish", root));
            }
        }
    }
}
