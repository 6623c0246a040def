package io.matriarch.cli.provision;

import io.matriarch.admin.connection.Network;
import io.matriarch.admin.context.Context;
import io.matriarch.admin.member.MemberChange;
import io.matriarch.admin.member.MemberPlan;
import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.ensemble.ManagedEnsemble;
import io.matriarch.provision.ensemble.MembershipChange;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import java.io.IOException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
        track(runner);
        EnsembleDirectory directory = ensemble.directory();
        Configuration result =
                new MembershipChange(ensemble, runner).run(joining(), leaving(), staysObserver(), transport.change());
        printMembers(result);
        print("The contexts in " + directory.root()
                + " list these servers. Copy them to the applications"
                + (directory.inventory().blueprint().backup() == null ? " and the backup." : "."));
    }

    @Override
    final void executeWithoutDirectory(StepRunner runner) throws OperationException, IOException, InterruptedException {
        track(runner);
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
            throw new IllegalArgumentException("'" + leaving + "' is not a server ID. The members are "
                    + MembershipChange.list(current, member -> true));
        }
        ServerId old = leaving == null ? null : new ServerId(Long.parseLong(leaving));
        if (added != null && added.sid().equals(old)) {
            throw new IllegalArgumentException("the new server needs another ID than " + old);
        } else if (added != null && old != null && current.member(old) == null && current.member(added.sid()) == null) {
            throw MembershipChange.unknown(old.toString(), current);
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
        print("Voters: " + MembershipChange.list(members, Member::isParticipant));
        if (members.participants().size() < members.members().size()) {
            print("Observers: " + MembershipChange.list(members, member -> !member.isParticipant()));
        }
        if (members.participants().size() < 3) {
            report("Warning: an ensemble needs three voters to survive the failure of one.");
        }
    }
}
