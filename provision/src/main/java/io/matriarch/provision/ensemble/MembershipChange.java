package io.matriarch.provision.ensemble;

import static io.matriarch.provision.directory.CommandHints.command;

import io.matriarch.admin.member.MemberChange;
import io.matriarch.admin.member.MemberPlan;
import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.admin.report.Outcome;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.provision.directory.CompanyCertificates;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.HostNames;
import io.matriarch.provision.directory.Inventory.Role;
import io.matriarch.provision.directory.Inventory.Server;
import io.matriarch.provision.host.HostAccess;
import io.matriarch.wire.ServerId;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Adds, removes or replaces a member of an ensemble from {@code init}, and installs or retires the server on its host. */
public final class MembershipChange {
    private final ManagedEnsemble ensemble;
    private final StepRunner runner;

    public MembershipChange(ManagedEnsemble ensemble, StepRunner runner) {
        this.ensemble = ensemble;
        this.runner = runner;
    }

    /** Returns the new membership. {@code joining} is a host, and {@code leaving} is a host or a server ID. */
    public Configuration run(
            @Nullable String joining, @Nullable String leaving, boolean staysObserver, TransportChange transport)
            throws OperationException, IOException, InterruptedException {
        EnsembleDirectory directory = ensemble.directory();
        String host = joining == null ? null : HostNames.parse(joining);
        if (host != null) {
            new CompanyCertificates(directory).requireForHost(host);
        }
        transport.applyTo(directory);
        ensemble.refresh();
        MemberChange change = new MemberChange(
                runner, ensemble.network(), directory.inventory().addresses());
        Configuration current = change.current();
        directory.save(directory.inventory().with(current));
        Server old = leaving == null
                ? null
                : directory.inventory().find(leaving).orElseThrow(() -> unknown(leaving, current));
        if (old != null && old.role() != Role.REMOVED && old.host().equals(host)) {
            throw new IllegalArgumentException("a new machine with the same name needs no change of members. Run: "
                    + command("deploy", directory.root()));
        }
        Server added = host == null ? null : install(host);
        if (added != null) {
            change.alsoQuery(directory.inventory().blueprint().clientAddress(added.host()));
        }
        // A replacement takes the old server's role. Once that server is gone, the replacement has it already.
        Server model = old != null && old.role() == Role.REMOVED ? added : old;
        boolean isVoter = !staysObserver && (model == null || model.role() != Role.OBSERVER);
        Configuration result = change.run(
                new MemberPlan(
                        added == null ? null : directory.inventory().line(added, isVoter),
                        old == null ? null : new ServerId(old.id())),
                () -> setUp(Objects.requireNonNull(added), HostAccess.Action.START));
        directory.save(directory.inventory().with(result));
        if (old != null) {
            retire(old);
        }
        updateDescriptions();
        ensemble.backup().updateContext();
        return result;
    }

    /** {@code deploy --pull} finds the members in the hosts' copies of ensemble.json. */
    private void updateDescriptions() throws IOException, InterruptedException {
        for (Server server : ensemble.inventory().members()) {
            if (!ensemble.hosts().isManual()) {
                runIfReachable(
                        server,
                        HostAccess.Action.CERTIFICATES,
                        server.host() + " lacks the new description. Run 'matriarch deploy' later.");
            }
        }
    }

    /** Members are replaced because their hosts are lost, so only the failure of a host that responds leaves the change incomplete. */
    private boolean runIfReachable(Server server, HostAccess.Action action, String consequence)
            throws IOException, InterruptedException {
        Outcome outcome = ensemble.hosts()
                .attempt(server.host(), ensemble.directory().of(server), action, HostAccess.Extras.NONE);
        if (outcome == Outcome.UNKNOWN) {
            runner.report("Warning: " + consequence);
        } else if (outcome != Outcome.DONE) {
            runner.omit(outcome, consequence);
        }
        return outcome == Outcome.DONE;
    }

    /** Prepares the host before the membership changes, so that a mistyped name leaves no observer behind. */
    private Server install(String host) throws OperationException, IOException, InterruptedException {
        runner.report("Preparing " + host + ".");
        ensemble.directory().save(ensemble.inventory().withHost(host));
        Server server = ensemble.inventory().find(host).orElseThrow();
        setUp(server, HostAccess.Action.INSTALL);
        return server;
    }

    private void setUp(Server server, HostAccess.Action action)
            throws OperationException, IOException, InterruptedException {
        if (!ensemble.hosts().run(server, action)) {
            throw new OperationException("the setup failed on " + server.host()
                    + ". Correct the cause and run the command again, or give up with: "
                    + command(
                            "member remove " + server.host(),
                            ensemble.directory().root()));
        }
    }

    private void retire(Server old) throws IOException, InterruptedException {
        EnsembleDirectory directory = ensemble.directory();
        directory.save(directory.inventory().with(new Server(old.id(), old.host(), Role.REMOVED)));
        boolean isHostReused =
                directory.inventory().find(old.host()).orElseThrow().id() != old.id();
        if (isHostReused || !Files.exists(directory.of(old))) {
            return;
        }
        String consequence =
                "server " + old.id() + " is no longer a member, but may still be running. To stop it, run: "
                        + command("member remove " + old.id(), directory.root());
        if (runIfReachable(old, HostAccess.Action.RETIRE, consequence)
                && !ensemble.hosts().isManual()) {
            directory.delete(old);
        }
    }

    public static IllegalArgumentException unknown(String name, Configuration current) {
        return new IllegalArgumentException(
                "'" + name + "' is not a member. The members are " + list(current, member -> true));
    }

    /** Describes the matching members by ID and host. */
    public static String list(Configuration members, Predicate<Member> isListed) {
        return members.members().values().stream()
                .filter(isListed)
                .map(member -> member.sid() + " (" + member.addresses().get(0).host() + ")")
                .collect(Collectors.joining(", "));
    }
}
