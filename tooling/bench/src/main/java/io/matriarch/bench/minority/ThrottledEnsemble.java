package io.matriarch.bench.minority;

import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.ServerProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Voters, one observer and a backup, each with its own link and disk. */
final class ThrottledEnsemble implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

    private final EnsembleOptions options;
    private final EnsembleProcess ensemble;
    private final Bandwidth leaderLink = new Bandwidth();

    /** The servers in the order of their ids, and then the backup. */
    private final List<ThrottledMember> members = new ArrayList<>();

    /** The minority, then the other followers, and then the first leader. */
    private final List<ServerProcess> voters;

    /** The last server of {@code options} becomes the observer. */
    ThrottledEnsemble(EnsembleOptions options) {
        this.options = options;
        int count = options.flavors().size();
        ensemble = EnsembleProcess.create(options.withObservers(Set.of(count)));
        voters = new ArrayList<>(ensemble.servers().subList(0, count - 1));
    }

    /** Starts the voters, and waits until they serve. */
    void start(Path fixedFsync) throws IOException {
        Path backup = Files.createDirectory(options.directory().resolve("backup"));
        Path config = Files.copy(ensemble.server(1).directory().resolve("zoo.cfg"), backup.resolve("zoo.cfg"));
        for (ServerProcess server : ensemble.servers()) {
            add(new MemberProcess.OfServer(server), server.sid(), server.directory(), fixedFsync);
        }
        add(new FollowingBackup(options, config), 0, backup, fixedFsync);
        membersOf(voters).forEach(ThrottledMember::start);
        ensemble.awaitServing(START_TIMEOUT);
        ServerProcess leader = ensemble.leader();
        voters.remove(leader);
        voters.add(leader);
    }

    private void add(MemberProcess process, int sid, Path directory, Path fixedFsync) throws IOException {
        MemberLink link = new MemberLink(leaderLink);
        members.add(new ThrottledMember(
                process,
                link,
                new EmulatedDisk(fixedFsync, directory, MinoritySettings.HEALTHY_FSYNC),
                new CpuThrottle()));
        Path config = directory.resolve("zoo.cfg");
        Files.writeString(config, link.reroute(Files.readString(config), sid));
    }

    private int minoritySize() {
        return (voters.size() - 1) / 2;
    }

    private List<ThrottledMember> membersOf(List<ServerProcess> servers) {
        return servers.stream().map(server -> members.get(server.sid() - 1)).toList();
    }

    List<ThrottledMember> members(MinorityCase.Target target) {
        return switch (target) {
            case FOLLOWER -> membersOf(voters.subList(0, minoritySize()));
            case OBSERVER -> List.of(members.get(voters.size()));
            case BACKUP -> List.of(members.get(voters.size() + 1));
        };
    }

    List<ThrottledMember> healthyFollowers() {
        return membersOf(voters.subList(minoritySize(), voters.size() - 1));
    }

    ThrottledMember leader() {
        return membersOf(voters).get(voters.size() - 1);
    }

    Bandwidth leaderLink() {
        return leaderLink;
    }

    /** Returns the client addresses of the voters that are never slow. */
    List<InetSocketAddress> healthyAddresses() {
        return voters.stream()
                .skip(minoritySize())
                .map(ServerProcess::clientAddress)
                .toList();
    }

    List<InetSocketAddress> runningAddresses() {
        return ensemble.running().stream().map(ServerProcess::clientAddress).toList();
    }

    String logTails() {
        return ensemble.logTails();
    }

    /** Removes all limits. */
    void heal() {
        leaderLink.removeLimit();
        for (ThrottledMember member : members) {
            member.link().bandwidth().removeLimit();
            member.disk().setLatency(MinoritySettings.HEALTHY_FSYNC);
            member.cpu().removeLimit();
        }
    }

    @Override
    public void close() {
        for (ThrottledMember member : members) {
            member.kill();
            member.link().close();
        }
    }
}
