package io.matriarch.compat.parity;

import io.matriarch.harness.ensemble.Background;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiPredicate;

/** Runs the overlapping events of one step, with the roles that the servers have at its start. */
public final class StepPlayer {
    /** The time between the starts of two events. It outlasts the JVM's DNS cache. */
    private static final int OFFSET_MILLIS = 1_200;

    private static final int BURST_OFFSET_MILLIS = 200;

    private final TrialEnsemble ensemble;
    private final ClientLoad load;
    private final Timeline timeline;
    private final Rollouts rollouts;
    private final ServerHost leader;
    private final Map<String, ServerHost> roles = new HashMap<>();
    private final List<ServerHost> dead = new CopyOnWriteArrayList<>();

    public StepPlayer(TrialEnsemble ensemble, ClientLoad load, Timeline timeline, ServerHost leader) {
        this.ensemble = ensemble;
        this.load = load;
        this.timeline = timeline;
        this.leader = leader;
        rollouts = new Rollouts(ensemble, timeline);
        List<ServerHost> followers =
                ensemble.voters().stream().filter(host -> !host.equals(leader)).toList();
        roles.put("leader", leader);
        roles.put("follower", followers.get(0));
        if (followers.size() > 1) {
            roles.put("other", followers.get(followers.size() - 1));
        }
        ensemble.members().stream()
                .filter(ensemble::isObserver)
                .findFirst()
                .ifPresent(host -> roles.put("observer", host));
    }

    /** Waits until all events have ended, and returns whether their rollouts finished. */
    public boolean play(List<OperatorEvent> step) {
        List<CompletableFuture<Boolean>> running = new ArrayList<>();
        for (OperatorEvent event : step) {
            if (event.kind() == EventKind.BURST) {
                Timeline.pass(BURST_OFFSET_MILLIS);
                // The next event meets the backlog that the burst leaves, however long a product takes to accept it.
                play(event);
            } else {
                Timeline.pass(running.isEmpty() ? 0 : OFFSET_MILLIS);
                running.add(Background.supply(() -> play(event)));
            }
        }
        CompletableFuture.allOf(running.toArray(CompletableFuture<?>[]::new)).join();
        boolean hasFinished = running.stream().allMatch(CompletableFuture::join)
                && (dead.isEmpty() || rollouts.awaitServiceWithout(dead));
        ensemble.members().stream().filter(dead::contains).forEach(ServerHost::start);
        return hasFinished;
    }

    private boolean play(OperatorEvent event) {
        ServerHost target = event.has(EventParameter.AT) ? roles.get(event.text(EventParameter.AT)) : leader;
        if (target == null) {
            timeline.note("skipped " + event + ": no server has that role");
            return true;
        }
        timeline.note("start of " + event + (event.has(EventParameter.AT) ? " at server " + target.id() : ""));
        boolean hasFinished = apply(event, target);
        timeline.note("end of " + event);
        return hasFinished;
    }

    private boolean apply(OperatorEvent event, ServerHost target) {
        Runnable startIfMember =
                () -> ensemble.members().stream().filter(target::equals).forEach(ServerHost::start);
        switch (event.kind()) {
            case KILL -> hold(event, () -> load.withWritesInFlight(target::kill), startIfMember);
            case DIE -> {
                load.withWritesInFlight(target::kill);
                dead.add(target);
            }
            case STOP -> hold(event, () -> load.withWritesInFlight(target::stop), startIfMember);
            case FREEZE -> hold(event, () -> load.withWritesInFlight(target::freeze), target::thaw);
            case RESTART -> target.restart(() -> {});
            case REPLACE_DISK -> target.restart(target::replaceDisk);
            case CHANGE_ADDRESS -> target.restart(() -> ensemble.network().changeAddress(target.id()));
            case SLOW_DISK ->
                hold(event, () -> target.slowDisk(event.number(EventParameter.MILLIS)), () -> target.slowDisk(0));
            case SLOW_LINK ->
                impair(
                        event,
                        new HostNetwork.Impairment(
                                links(target, "all"),
                                event.number(EventParameter.KBIT),
                                event.number(EventParameter.MILLIS)));
            case CUT_LINK ->
                impair(
                        event,
                        new HostNetwork.Impairment(
                                links(target, event.text(EventParameter.DROP)), HostNetwork.Impairment.CUT, 0));
            case RESET_LINK ->
                load.withWritesInFlight(() -> rollouts.order(leader, true).stream()
                        .filter(peer -> !peer.equals(target))
                        .forEach(peer -> ensemble.network().resetConnections(peer.id(), target.id())));
            case DNS_OUTAGE ->
                hold(
                        event,
                        () -> ensemble.nameServer()
                                .replyWith(NameServer.Reply.valueOf(
                                        event.text(EventParameter.REPLY).toUpperCase(Locale.ROOT))),
                        () -> ensemble.nameServer().replyWith(NameServer.Reply.NORMAL));
            case BURST -> load.sendBurst(target, event.number(EventParameter.KB));
            case IDLE -> hold(event, () -> {}, () -> {});
            case MISCONFIGURE ->
                target.restart(() -> ensemble.misconfigure(target, Mistake.parse(event.text(EventParameter.MISTAKE))));
            case SEPARATE ->
                ensemble.members()
                        .forEach(host -> host.restart(() -> {
                            host.replaceDisk();
                            ensemble.misconfigure(host, Mistake.STANDALONE);
                        }));
            case CORRUPT -> ProtectedZnode.corrupt(ensemble, target);
            case UNLIST -> ensemble.addMistake(target, Mistake.UNLISTED);
            case ROLL -> {
                return rollouts.roll(
                        rollouts.order(leader, event.text(EventParameter.ORDER).equals("leader-first")),
                        event.text(EventParameter.PROBE),
                        hasNewDisk(event) ? ServerHost::replaceDisk : host -> {});
            }
            case GROW -> {
                return rollouts.grow(leader, hasNewDisk(event), event.number(EventParameter.COUNT));
            }
            case SHRINK -> {
                return rollouts.shrink(leader, target);
            }
        }
        return true;
    }

    private static boolean hasNewDisk(OperatorEvent event) {
        return event.text(EventParameter.DISK).equals("new");
    }

    private BiPredicate<Integer, Integer> links(ServerHost target, String selection) {
        int id = target.id();
        int peer = (target.equals(leader) ? roles.get("follower") : leader).id();
        return switch (selection) {
            case "in" -> (from, to) -> to == id;
            case "out" -> (from, to) -> from == id;
            case "one-peer" -> (from, to) -> (from == id && to == peer) || (from == peer && to == id);
            default -> (from, to) -> from == id || to == id;
        };
    }

    private void impair(OperatorEvent event, HostNetwork.Impairment impairment) {
        hold(
                event,
                () -> load.withWritesInFlight(() -> ensemble.network().impair(impairment)),
                () -> ensemble.network().repair(impairment));
    }

    /** The duration includes the time to begin, so that it is equal for a product that stops slowly. */
    private static void hold(OperatorEvent event, Runnable begin, Runnable end) {
        long startNanos = System.nanoTime();
        begin.run();
        Timeline.pass(1000L * event.number(EventParameter.FOR) - (System.nanoTime() - startNanos) / 1_000_000);
        end.run();
    }
}
