package io.matriarch.provision.ensemble;

import static io.matriarch.provision.directory.CommandHints.command;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.admin.report.Outcome;
import io.matriarch.provision.directory.Certificates;
import io.matriarch.provision.directory.CompanyCertificates;
import io.matriarch.provision.directory.Inventory.Rotation;
import io.matriarch.provision.directory.Inventory.Server;
import io.matriarch.provision.directory.IssuedCertificate;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Checks and renews the certificates of a running ensemble, and rotates their authorities. */
public final class CertificateOperations {
    private CertificateOperations() {}

    /** The directory's certificates, sorted by file, the reasons why they need attention, and the servers that could not be checked. */
    public record Status(List<IssuedCertificate> certificates, Set<String> problems, List<String> unchecked) {
        public Outcome outcome() {
            return Outcome.of(problems.isEmpty()).andCheck(unchecked.isEmpty() ? Outcome.DONE : Outcome.UNKNOWN);
        }
    }

    public static Status status(ManagedEnsemble ensemble) throws OperationException, IOException {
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
        List<String> unchecked = new ArrayList<>();
        for (Server server : ensemble.inventory().members()) {
            all.add(issued.of(server));
            try {
                if (!loaded.isCurrent(server)) {
                    problems.add(server.host() + " has not loaded the current files. Run: " + command("deploy", root));
                } else {
                    loaded.outdatedClients(server)
                            .forEach(client -> problems.add(
                                    client + " is connected with a certificate that is not in this directory."));
                }
            } catch (IOException e) {
                unchecked.add(String.valueOf(e.getMessage()));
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
        return new Status(all, problems, unchecked);
    }

    /** Replaces all keys, and waits until the servers use them. Returns the new certificate of the first member. */
    public static IssuedCertificate renew(ManagedEnsemble ensemble, StepRunner runner, TransportChange transport)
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
        distribute(ensemble, runner);
        recordInPolicy(ensemble, runner);
        return issued.of(ensemble.inventory().members().getFirst());
    }

    /**
     * Advances a rotation until the clients have their new files or, with {@code finishes}, to its end.
     *
     * @param isForced whether to finish although clients are connected with other certificates than the directory's
     */
    public static void rotate(
            ManagedEnsemble ensemble, StepRunner runner, TransportChange transport, boolean finishes, boolean isForced)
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
            runner.report(
                    switch (ensemble.inventory().rotation()) {
                        case TRUSTED -> "Adding the new authorities to the servers' trust stores.";
                        case CLIENTS_ISSUED -> "Issuing the clients' certificates.";
                        case SERVERS_ISSUED -> "Replacing the servers' certificates.";
                        case NONE -> "Removing the old authorities from the servers' trust stores.";
                    });
            distribute(ensemble, runner);
        }
        recordInPolicy(ensemble, runner);
    }

    /** Sends the files that the directory has just written. */
    private static void distribute(ManagedEnsemble ensemble, StepRunner runner)
            throws OperationException, IOException, InterruptedException {
        runner.recordChange(Outcome.DONE);
        ensemble.distributeCertificates();
    }

    /** Lets a revocation from elsewhere cover the new certificates, whatever that machine's clock says. */
    private static void recordInPolicy(ManagedEnsemble ensemble, StepRunner runner)
            throws OperationException, IOException, InterruptedException {
        try {
            if (ensemble.query().leader() != null) {
                ensemble.administer(PolicyUpdate.Change.NONE);
            }
        } catch (PolicyUpdate.RejectedException e) {
            runner.report("Warning: " + e.getMessage());
        }
    }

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
                    + command("deploy", root));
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
                    "these clients are connected with a certificate that is not in this directory, and might not be"
                            + " able to reconnect:\n  "
                            + String.join("\n  ", outdated)
                            + "\nGive them their new files and restart them, or add --force.");
        }
    }
}
