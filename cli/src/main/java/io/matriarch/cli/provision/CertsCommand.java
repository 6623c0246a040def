package io.matriarch.cli.provision;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.cli.provision.directory.Certificates;
import io.matriarch.cli.provision.directory.CompanyCertificates;
import io.matriarch.cli.provision.directory.EnsembleDirectory;
import io.matriarch.cli.provision.directory.Inventory.Rotation;
import io.matriarch.cli.provision.directory.Inventory.Server;
import io.matriarch.cli.provision.directory.IssuedCertificate;
import io.matriarch.cli.terminal.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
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

    private static Certificates certificates(ManagedEnsemble ensemble) throws OperationException {
        if (!ensemble.inventory().blueprint().tls()) {
            throw new OperationException(
                    ensemble.directory().root() + " was created with --plaintext, and has no certificates");
        }
        return new Certificates(ensemble.directory());
    }

    /** Refuses a command that would issue certificates in a directory whose user provides them. */
    private static void requireAuthority(ManagedEnsemble ensemble, String files) throws OperationException {
        if (ensemble.inventory().blueprint().companyCa()) {
            Path root = ensemble.directory().root();
            throw new OperationException(root + " was created with --company-ca, and issues no certificates. " + files
                    + ProvisionCommand.command("deploy", root));
        }
    }

    static String handOut(EnsembleDirectory directory) {
        return "Copy these directories to where they are used, and restart their clients:\n"
                + Stream.concat(
                                directory.inventory().blueprint().backup() == null
                                        ? Stream.of(directory.admin(), directory.backup())
                                        : Stream.of(directory.admin()),
                                directory.inventory().activeApps().stream().map(directory::of))
                        .map(path -> "\n  " + path)
                        .collect(Collectors.joining());
    }

    private static LocalDate day(IssuedCertificate certificate) {
        return LocalDate.ofInstant(certificate.expiry(), ZoneOffset.UTC);
    }

    @Command(
            name = "status",
            mixinStandardHelpOptions = true,
            description = {
                "List the certificates, and the servers and clients that use older ones.%n",
                "The command fails if a server or a connected client has an older certificate, if a rotation is"
                        + " unfinished, or if a certificate expires within 30 days or a third of its lifetime, whichever is"
                        + " shorter.%n",
                ProvisionCommand.EXIT_CODES
            },
            footerHeading = "%nExamples:%n",
            footer = {"  matriarch certs status"})
    static final class Status extends DirectoryCommand.Only {
        @Option(names = "--json", description = "Print one JSON object.")
        private boolean isJson;

        @Override
        EnsembleDirectory open(Path root) throws IOException {
            return EnsembleDirectory.openToRead(root);
        }

        @Override
        void execute(ManagedEnsemble ensemble, StepRunner runner)
                throws OperationException, IOException, InterruptedException {

            Certificates issued = certificates(ensemble);
            Path root = ensemble.directory().root();
            boolean isCompanyCa = ensemble.inventory().blueprint().companyCa();
            Set<String> problems = new LinkedHashSet<>(new CompanyCertificates(ensemble.directory()).problems());
            if (!problems.isEmpty() && !ensemble.inventory().founded()) {
                throw new OperationException(CompanyCertificates.describe(List.copyOf(problems)));
            }
            List<IssuedCertificate> all = new ArrayList<>(issued.serverAuthorities());
            all.addAll(issued.clientAuthorities());
            Instant soon = Instant.now()
                    .plusMillis(Math.min(
                            TimeUnit.DAYS.toMillis(30),
                            ensemble.inventory().blueprint().validMillis() / 3));
            String remedy = all.get(0).expiry().isBefore(soon) ? "certs rotate" : "certs renew";
            all.addAll(issued.ofClients());
            LoadedCertificates loaded = new LoadedCertificates(ensemble.directory(), ensemble.network());
            for (Server server : ensemble.inventory().members()) {
                all.add(issued.of(server));
                String outdated = loaded.whyOutdated(server);
                try {
                    if (outdated != null) {
                        problems.add(outdated + ". Run: " + command("deploy", root));
                    } else {
                        loaded.outdatedClients(server)
                                .forEach(client -> problems.add(client + " is connected with an older certificate."));
                    }
                } catch (IOException e) {
                    problems.add(String.valueOf(e.getMessage()));
                }
            }
            all.sort(Comparator.comparing(IssuedCertificate::file));
            String expiring = all.stream()
                    .filter(each -> each.expiry().isBefore(soon))
                    .map(each -> root.relativize(each.file()).toString())
                    .collect(Collectors.joining(", "));
            if (!expiring.isEmpty()) {
                problems.add("Certificates have expired or expire soon: " + expiring + ". "
                        + (isCompanyCa
                                ? "Replace these files, give the clients theirs, and run: " + command("deploy", root)
                                : "Run: " + command(remedy, root)));
            }
            if (ensemble.inventory().rotation() != Rotation.NONE) {
                problems.add("A rotation is unfinished. Run: " + command("certs rotate", root));
            }
            if (isJson) {
                printJson(root, all, problems);
            } else {
                printText(root, all, problems);
            }
            if (!problems.isEmpty()) {
                throw new OperationException("the certificates need attention:\n  " + String.join("\n  ", problems));
            }
        }

        private void printJson(Path root, List<IssuedCertificate> all, Set<String> problems) {
            ObjectNode json = JsonNodeFactory.instance.objectNode().put("ok", problems.isEmpty());
            problems.forEach(json.putArray("problems")::add);
            ArrayNode certificates = json.putArray("certificates");
            for (IssuedCertificate each : all) {
                certificates
                        .addObject()
                        .put("file", root.relativize(each.file()).toString())
                        .put("expires", each.expiry().toString())
                        .put("subject", each.subject());
            }
            print(json.toString());
        }

        private void printText(Path root, List<IssuedCertificate> all, Set<String> problems) {
            print(
                    problems.isEmpty()
                            ? "All servers and connected clients use these certificates.\n"
                            : "The certificates need attention, for the reasons below the table.\n");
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

            Certificates issued = certificates(ensemble);
            requireAuthority(ensemble, "Replace the PEM files with new ones that have the same subjects, and run: ");
            if (issued.lacksOldAuthority() && ensemble.inventory().rotation() != Rotation.SERVERS_ISSUED) {
                throw new OperationException(
                        "the servers' certificates come from a lost authority. Give the clients their new files, and run: "
                                + command(
                                        "certs rotate --finish",
                                        ensemble.directory().root()));
            }
            transport.applyTo(ensemble.directory());
            ensemble.refresh();
            issued.renew();
            ensemble.distributeCertificates();
            print("All servers use new certificates, which expire on "
                    + day(issued.of(ensemble.inventory().members().get(0))) + ".");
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
                description = "With --finish, continue although clients are connected with older certificates.")
        private boolean isForced;

        @Override
        void execute(ManagedEnsemble ensemble, StepRunner runner)
                throws OperationException, IOException, InterruptedException {

            Certificates issued = certificates(ensemble);
            Path root = ensemble.directory().root();
            requireAuthority(
                    ensemble,
                    "Add the new CA to the files in authority, then replace the key stores, and then remove the old CA."
                            + " After each step, give the clients their files, and run: ");
            Rotation stage = ensemble.inventory().rotation();
            if (finishes
                    && (stage == Rotation.TRUSTED
                            || (stage == Rotation.NONE && ensemble.inventory().generation() == 1))) {
                throw new OperationException(
                        "the clients have no new certificates yet. First run: " + command("certs rotate", root));
            } else if (!finishes && stage == Rotation.SERVERS_ISSUED) {
                throw new OperationException(
                        "the end of a rotation was interrupted. Run: " + command("certs rotate --finish", root));
            }
            transport.applyTo(ensemble.directory());
            ensemble.refresh();
            ensemble.distributeCertificates();
            if (finishes && stage == Rotation.CLIENTS_ISSUED && !isForced) {
                requireCurrentClients(ensemble);
            }
            while (ensemble.inventory().rotation() != (finishes ? Rotation.NONE : Rotation.CLIENTS_ISSUED)) {
                issued.advanceRotation();
                report(
                        switch (ensemble.inventory().rotation()) {
                            case TRUSTED -> "Adding the new authorities to the servers' trust stores.";
                            case CLIENTS_ISSUED -> "Issuing the clients' certificates.";
                            case SERVERS_ISSUED -> "Replacing the servers' certificates.";
                            case NONE -> "Removing the old authorities from the servers' trust stores.";
                        });
                ensemble.distributeCertificates();
            }
            if (finishes) {
                print("The rotation is complete, and the servers keep no connection with an old certificate.");
                print("If a key was stolen, also give the clients their new ca.pem.");
            } else {
                print("The servers trust the old and the new authorities.\n" + handOut(ensemble.directory()));
                print("\nThen run: " + command("certs rotate --finish", root));
            }
        }

        private static void requireCurrentClients(ManagedEnsemble ensemble) throws IOException, OperationException {
            LoadedCertificates loaded = new LoadedCertificates(ensemble.directory(), ensemble.network());
            Set<String> outdated = new TreeSet<>();
            for (Server server : ensemble.inventory().members()) {
                outdated.addAll(loaded.outdatedClients(server));
            }
            if (!outdated.isEmpty()) {
                throw new OperationException(
                        "these clients are connected with an older certificate, and might not be able to reconnect:\n  "
                                + String.join("\n  ", outdated)
                                + "\nGive them their new files and restart them, or add --force.");
            }
        }
    }
}
