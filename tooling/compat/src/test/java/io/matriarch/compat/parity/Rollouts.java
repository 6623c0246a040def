package io.matriarch.compat.parity;

import io.matriarch.harness.await.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.admin.ZooKeeperAdmin;

/** The procedures that involve every server: rolling restarts and changes of the membership. Each returns false if it gets stuck. */
final class Rollouts {
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(100);
    private static final Duration DEPLOY_PAUSE = Duration.ofSeconds(4);

    /** The pause of a script that has no readiness check. */
    private static final int UNCHECKED_PAUSE_MILLIS = 1_000;

    private final TrialEnsemble ensemble;
    private final Timeline timeline;

    Rollouts(TrialEnsemble ensemble, Timeline timeline) {
        this.ensemble = ensemble;
        this.timeline = timeline;
    }

    /** Restarts the servers in this order. Like a StatefulSet, it halts at a server that does not become ready. */
    boolean roll(List<ServerHost> order, String probe, Consumer<ServerHost> whileStopped) {
        for (ServerHost host : order) {
            host.restart(() -> whileStopped.accept(host));
            if (probe.equals("none")) {
                Timeline.pass(UNCHECKED_PAUSE_MILLIS);
            } else if (!await(() ->
                    probe.equals("ruok") ? host.answersRuok() : host.status().isPresent())) {
                timeline.note("server " + host.id() + " does not pass the check " + probe);
                return false;
            }
        }
        return true;
    }

    /** Returns the members by descending id, with the leader at one end. */
    List<ServerHost> order(ServerHost leader, boolean isLeaderFirst) {
        return ensemble.members().stream()
                .sorted(Comparator.comparing((ServerHost host) -> host.equals(leader) != isLeaderFirst)
                        .thenComparing(host -> -host.id()))
                .toList();
    }

    boolean grow(ServerHost leader, boolean hasNewDisk, int count) {
        List<ServerHost> former = order(leader, false);
        List<ServerHost> joiners = ensemble.hosts().stream()
                .filter(host -> !former.contains(host))
                .limit(Math.min(count, Topology.MAX_VOTERS - ensemble.voters().size()))
                .toList();
        if (joiners.isEmpty()) {
            return true;
        }
        if (hasNewDisk) {
            joiners.forEach(ServerHost::replaceDisk);
        }
        joiners.forEach(ensemble::add);
        joiners.forEach(ensemble::configure);
        joiners.forEach(ServerHost::start);
        if (!await(() -> joiners.stream().allMatch(ServerHost::answersRuok))) {
            return false;
        }
        return ensemble.topology().isDynamic() ? reconfigure(ensemble.members()) : deployConfiguration(former);
    }

    boolean shrink(ServerHost leader, ServerHost leaver) {
        if (ensemble.voters().size() == Topology.MIN_VOTERS) {
            return true;
        }
        boolean isDynamic = ensemble.topology().isDynamic();
        if (isDynamic
                && !reconfigure(ensemble.members().stream()
                        .filter(host -> !host.equals(leaver))
                        .toList())) {
            return false;
        }
        ensemble.remove(leaver);
        // The servers that have the old zoo.cfg may need its vote.
        boolean hasFinished = isDynamic || deployConfiguration(order(leader, false));
        leaver.stop();
        return hasFinished;
    }

    /** Waits until the other voters serve, unless they are too few for a quorum. */
    boolean awaitServiceWithout(List<ServerHost> dead) {
        List<ServerHost> others =
                ensemble.voters().stream().filter(host -> !dead.contains(host)).toList();
        boolean hasFinished = 2 * others.size() <= ensemble.voters().size()
                || await(() -> others.stream().allMatch(host -> host.status().isPresent()));
        if (!hasFinished) {
            timeline.note("a quorum of the voters runs, but does not serve");
        }
        return hasFinished;
    }

    /**
     * Restarts servers with the new {@code zoo.cfg}, and continues after some seconds even if one does not serve. A ZooKeeper server that
     * knows four voters cannot join the leader of the former three until more servers have restarted. A server that is down only
     * gets the file: a deployment does not repair a dead host.
     */
    private boolean deployConfiguration(List<ServerHost> order) {
        for (ServerHost host : order) {
            if (!host.deploy(() -> ensemble.configure(host))) {
                continue;
            }
            if (!await(host::answersRuok)) {
                return false;
            }
            Await.isTrueWithin(DEPLOY_PAUSE, PROBE_INTERVAL, () -> host.status().isPresent());
        }
        return true;
    }

    /** Sends the complete membership, so that the request can be repeated after an error. */
    @SuppressWarnings("try") // the InterruptedException of close is handled
    private boolean reconfigure(List<ServerHost> members) {
        List<String> lines = members.stream().map(ensemble::serverLine).toList();
        return await(() -> {
            try (ZooKeeperAdmin admin = connect()) {
                admin.addAuthInfo("digest", TrialEnsemble.ADMINISTRATOR.getBytes(StandardCharsets.UTF_8));
                admin.reconfigure(null, null, lines, -1, null);
                timeline.note(
                        "reconfig to " + members.stream().map(ServerHost::id).toList() + " succeeded");
                return true;
            } catch (KeeperException | IOException e) {
                timeline.note("reconfig failed: " + e);
                Timeline.pass(400);
                return false;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        });
    }

    /** Connects to the first member that serves. The client's own choice would be random. */
    private ZooKeeperAdmin connect() throws IOException {
        ServerHost host = ensemble.members().stream()
                .filter(member -> member.status().isPresent())
                .findFirst()
                .orElseThrow(() -> new IOException("no server serves"));
        String address = ensemble.network().address(host.id()).getHostAddress() + ":" + ServerHost.CLIENT_PORT;
        return new ZooKeeperAdmin(address, ClientSession.TIMEOUT_MILLIS, event -> {}, ensemble.clientConfig(false));
    }

    private boolean await(BooleanSupplier condition) {
        return Await.isTrueWithin(ensemble.topology().recoveryTimeout(), PROBE_INTERVAL, condition);
    }
}
