package io.matriarch.cli.provision;

import io.matriarch.admin.connection.Network;
import io.matriarch.admin.context.Context;
import io.matriarch.admin.member.MemberChange;
import io.matriarch.admin.member.MemberPlan;
import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.cli.provision.directory.CompanyCertificates;
import io.matriarch.cli.provision.directory.EnsembleDirectory;
import io.matriarch.cli.provision.directory.HostNames;
import io.matriarch.cli.provision.directory.Inventory.Role;
import io.matriarch.cli.provision.directory.Inventory.Server;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** The common part of {@code member add}, {@code remove} and {@code replace}, with the directory of {@code init} or without. */
abstract class MemberChangeCommand extends DirectoryCommand {
    private static final Pattern SERVER_LINE = Pattern.compile("(?:server\\.)?(\\d{1,18})=(.*)");

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions("For an ensemble that init did not create.");

    @Mixin
    private TransportOptions transport = new TransportOptions();

    /** Returns the host or the server line of the new member. */
    abstract @Nullable String joining();

    /** Returns the host or the ID of the old member. */
    abstract @Nullable String leaving();

    boolean staysObserver() {
        return false;
    }

    @Override
    final @Nullable Context selectedContext() {
        return connection.client().context();
    }

    @Override
    final void execute(ManagedEnsemble ensemble, StepRunner runner)
            throws OperationException, IOException, InterruptedException {
        EnsembleDirectory directory = ensemble.directory();
        String joining = joining();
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
        String leaving = leaving();
        Server old = leaving == null
                ? null
                : directory.inventory().find(leaving).orElseThrow(() -> unknown(leaving, current));
        if (old != null && old.role() != Role.REMOVED && old.host().equals(host)) {
            throw new IllegalArgumentException("a new machine with the same name needs no change of members. Run: "
                    + command("deploy", directory.root()));
        }
        Server added = host == null ? null : install(ensemble, host);
        if (added != null) {
            change.alsoQuery(directory.inventory().blueprint().clientAddress(added.host()));
        }
        // A replacement takes the old server's role. Once that server is gone, the replacement has it already.
        Server model = old != null && old.role() == Role.REMOVED ? added : old;
        boolean isVoter = !staysObserver() && (model == null || model.role() != Role.OBSERVER);
        Configuration result = change.run(
                new MemberPlan(
                        added == null ? null : directory.inventory().line(added, isVoter),
                        old == null ? null : new ServerId(old.id())),
                () -> setUp(ensemble, Objects.requireNonNull(added), HostSetup.Action.START));
        directory.save(directory.inventory().with(result));
        if (old != null) {
            retire(ensemble, old);
        }
        updateDescriptions(ensemble);
        ensemble.backup().updateContext();
        printMembers(result);
        print("The contexts in " + directory.root()
                + " list these servers. Copy them to the applications"
                + (directory.inventory().blueprint().backup() == null ? " and the backup." : "."));
    }

    /** {@code deploy --pull} finds the members in the hosts' copies of ensemble.json. */
    private void updateDescriptions(ManagedEnsemble ensemble) throws IOException, InterruptedException {
        for (Server server : ensemble.inventory().members()) {
            if (!ensemble.hosts().isManual() && !ensemble.hosts().run(server, HostSetup.Action.CERTIFICATES)) {
                report("Warning: " + server.host() + " lacks the new description. Run 'matriarch deploy' later.");
            }
        }
    }

    /** Prepares the host before the membership changes, so that a mistyped name leaves no observer behind. */
    private Server install(ManagedEnsemble ensemble, String host)
            throws OperationException, IOException, InterruptedException {
        report("Preparing " + host + ".");
        ensemble.directory().save(ensemble.inventory().withHost(host));
        Server server = ensemble.inventory().find(host).orElseThrow();
        setUp(ensemble, server, HostSetup.Action.INSTALL);
        return server;
    }

    private static void setUp(ManagedEnsemble ensemble, Server server, HostSetup.Action action)
            throws OperationException, IOException, InterruptedException {
        if (!ensemble.hosts().run(server, action)) {
            throw new OperationException("the setup failed on " + server.host()
                    + ". Correct the cause and run the command again, or give up with: "
                    + command(
                            "member remove " + server.host(),
                            ensemble.directory().root()));
        }
    }

    private void retire(ManagedEnsemble ensemble, Server old) throws IOException, InterruptedException {
        EnsembleDirectory directory = ensemble.directory();
        directory.save(directory.inventory().with(new Server(old.id(), old.host(), Role.REMOVED)));
        boolean isHostReused =
                directory.inventory().find(old.host()).orElseThrow().id() != old.id();
        if (isHostReused || !Files.exists(directory.of(old))) {
            return;
        } else if (!ensemble.hosts().run(old, HostSetup.Action.RETIRE)) {
            report("Warning: server " + old.id()
                    + " is no longer a member, but was not stopped. If its host returns, run: "
                    + command("member remove " + old.id(), directory.root()));
        } else if (!ensemble.hosts().isManual()) {
            directory.delete(old);
        }
    }

    @Override
    final void executeWithoutDirectory(StepRunner runner) throws OperationException, IOException, InterruptedException {
        if (!connection.hasServers()) {
            throw new IllegalArgumentException("no ensemble is selected: use --dir, --context or --servers");
        }
        String joining = joining();
        Member added = joining == null ? null : parse(joining);
        MemberChange change = new MemberChange(
                runner,
                new Network(
                        null,
                        ManagedEnsemble.TIMEOUT_MILLIS,
                        connection.client().access()),
                connection.addresses());
        Configuration current = change.current();
        String leaving = leaving();
        if (leaving != null && !leaving.matches("\\d{1,18}")) {
            throw new IllegalArgumentException(
                    "'" + leaving + "' is not a server ID. The members are " + list(current, member -> true));
        }
        ServerId old = leaving == null ? null : new ServerId(Long.parseLong(leaving));
        if (added != null && added.sid().equals(old)) {
            throw new IllegalArgumentException("the new server needs another ID than " + old);
        } else if (added != null && old != null && current.member(old) == null && current.member(added.sid()) == null) {
            throw unknown(old.toString(), current);
        }
        printMembers(change.run(new MemberPlan(added, old), () -> askToStart(Objects.requireNonNull(added), current)));
        if (old != null) {
            print(
                    current.member(old) == null
                            ? "Server " + old + " was not a member."
                            : "Stop server " + old + ", and remove it from the clients' connect strings.");
        }
    }

    private Member parse(String line) {
        Matcher parts = SERVER_LINE.matcher(line);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "'" + line
                            + "' is not a server line such as 'server.4=zk4:2888:3888'. A host alone needs the directory of init (--dir).");
        }
        try {
            Member member = Member.parse(new ServerId(Long.parseLong(parts.group(1))), parts.group(2));
            return staysObserver() ? MemberPlan.asObserver(member) : member;
        } catch (MalformedException e) {
            throw new IllegalArgumentException("'" + line + "': " + e.getMessage(), e);
        }
    }

    private void askToStart(Member added, Configuration current) {
        report("Unless it is running, start server " + added.sid() + " with these lines in its zoo.cfg:");
        Stream.concat(
                        current.members().values().stream()
                                .filter(member -> !member.sid().equals(added.sid())),
                        Stream.of(MemberPlan.asObserver(added)))
                .forEach(member -> report("  server." + member.sid() + "=" + member.text()));
    }

    private void printMembers(Configuration members) {
        print("Voters: " + list(members, Member::isParticipant));
        if (members.participants().size() < members.members().size()) {
            print("Observers: " + list(members, member -> !member.isParticipant()));
        }
        if (members.participants().size() < 3) {
            report("Warning: an ensemble needs three voters to survive the failure of one.");
        }
    }

    private static IllegalArgumentException unknown(String name, Configuration current) {
        return new IllegalArgumentException(
                "'" + name + "' is not a member. The members are " + list(current, member -> true));
    }

    private static String list(Configuration members, Predicate<Member> isListed) {
        return members.members().values().stream()
                .filter(isListed)
                .map(member -> member.sid() + " (" + member.addresses().get(0).host() + ")")
                .collect(Collectors.joining(", "));
    }
}
