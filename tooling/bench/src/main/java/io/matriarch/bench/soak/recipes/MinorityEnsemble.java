package io.matriarch.bench.soak.recipes;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.FourLetterWord;
import io.matriarch.harness.ensemble.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;

/** Server processes of which the largest minority, the victims, can fail and return. Only {@link #sessionsOnVictims} is thread-safe. */
final class MinorityEnsemble implements AutoCloseable {
    private static final Pattern SESSION = Pattern.compile("sid=0x(\\p{XDigit}+)");

    private final Fault fault;
    private final EnsembleProcess ensemble;
    private final Partition partition = new Partition();
    private final List<ServerProcess> victims = new ArrayList<>();

    MinorityEnsemble(ProgressSettings settings, Fault fault, Path directory) {
        this.fault = fault;
        // The usual tickTime and syncLimit stay. With shorter ones, a victim would drop its clients early.
        this.ensemble = EnsembleProcess.create(FaultyEnsemble.options(settings, directory));
    }

    /** Starts the servers, and chooses the victims. */
    void start(Random random) throws IOException {
        if (cutsPeers()) { // otherwise a proxy would accept connections on behalf of a dead server
            for (ServerProcess server : ensemble.servers()) {
                partition.add(server);
            }
        }
        ensemble.startAll();
        ensemble.awaitServing(FaultyEnsemble.START_TIMEOUT);
        List<ServerProcess> order = new ArrayList<>(ensemble.servers());
        Collections.shuffle(order, random);
        Collections.swap(order, order.indexOf(ensemble.leader()), fault.strikesLeader() ? 0 : order.size() - 1);
        victims.addAll(order.subList(0, (order.size() - 1) / 2));
    }

    private boolean cutsClients() {
        return fault == Fault.ISOLATE_FOLLOWER || fault == Fault.ISOLATE_LEADER;
    }

    private boolean cutsPeers() {
        return cutsClients() || fault == Fault.PARTITION_FOLLOWER || fault == Fault.PARTITION_LEADER;
    }

    String connectString() {
        return cutsClients() ? partition.connectString() : ensemble.connectString();
    }

    List<Integer> victimIds() {
        return victims.stream().map(ServerProcess::sid).toList();
    }

    /** Returns the sessions that the victims report as connected. */
    Set<Long> sessionsOnVictims() {
        Set<Long> sessions = new HashSet<>();
        for (ServerProcess victim : victims) {
            try {
                SESSION.matcher(FourLetterWord.send(victim.clientAddress(), "cons", FaultyEnsemble.START_TIMEOUT))
                        .results()
                        .forEach(found -> sessions.add(Long.parseUnsignedLong(found.group(1), 16)));
            } catch (IOException e) {
                throw new UncheckedIOException("cannot list the connections of " + victim, e);
            }
        }
        return sessions;
    }

    boolean areAllServing() {
        return ensemble.servers().stream().allMatch(server -> server.status().isPresent());
    }

    /** Returns whether all servers are serving, and the victims still have the roles that the fault names. */
    boolean isReady() {
        return areAllServing() && victims.contains(ensemble.leader()) == fault.strikesLeader();
    }

    void inject() {
        switch (fault) {
            case KILL_FOLLOWER, KILL_LEADER -> FaultyEnsemble.kill(victims);
            case FREEZE_FOLLOWER, FREEZE_LEADER -> victims.forEach(ServerProcess::pause);
            default -> {
                partition.cutFromClients(cutsClients() ? victimIds() : List.of());
                partition.cutFromPeers(victimIds());
            }
        }
    }

    /** Returns whether a victim has found a way around the proxies. Call when the fault has lasted for longer than syncLimit. */
    boolean hasLeak() {
        return cutsPeers()
                && victims.stream().anyMatch(victim -> victim.status().isPresent());
    }

    /** Ends the fault, without waiting for the victims to serve. */
    void heal() {
        switch (fault) {
            case KILL_FOLLOWER, KILL_LEADER -> victims.forEach(ServerProcess::start);
            case FREEZE_FOLLOWER, FREEZE_LEADER -> victims.forEach(ServerProcess::resume);
            default -> partition.heal();
        }
    }

    @Override
    public void close() {
        try (partition) {
            ensemble.close();
        }
    }
}
