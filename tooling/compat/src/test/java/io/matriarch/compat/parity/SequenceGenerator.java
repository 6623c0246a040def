package io.matriarch.compat.parity;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Draws the sequence of a seed. A step is one event, or a lasting condition with a second event on another server. The weights favor
 * cheap topologies, and pairs in which the second event hits a server that the quorum needs because of the first. Some sequences
 * start with a round trip of the membership, because servers remember former members.
 */
public final class SequenceGenerator {
    private static final String ALONE =
            "roll:9 resize:4 kill:2 stop:1 freeze:2 restart:1 reset-link:1 cut-link:2 slow-link:1 slow-disk:1 replace-disk:2"
                    + " change-address:2 dns-outage:1 idle:1";
    private static final String CONDITIONS = "slow-link:9 dns-outage:5 slow-disk:3 cut-link:1 kill:1 stop:1 freeze:1";
    private static final String DURING_CONDITION =
            "reset-link:7 kill:5 stop:3 restart:1 freeze:1 cut-link:1 replace-disk:1 change-address:1 roll:1 resize:1";
    private static final String DURING_RETURN = "die:8 stop:1 cut-link:1 freeze:1 none:2";

    private static final List<String> MISTAKES = List.of(
            "observer",
            "corrupt",
            "separate",
            "no-peers",
            "connection-limit",
            "more-members",
            "whitelist",
            "standalone",
            "unlist");

    /** Five voters tolerate these mistakes, and with {@code reconfig} the server adopts the membership of the others. */
    private static final List<String> NEED_THREE_STATIC_VOTERS = List.of("observer", "more-members");

    /** This many consecutive seeds make each mistake once. */
    public static final int MISTAKES_PERIOD = MISTAKES.size();

    /** Has no common divisor with the number of mistakes, so that each mistake occurs with and without ordinary steps. */
    private static final int ORDINARY_STEPS_PERIOD = 4;

    private static final int MIN_EVENTS = 2;
    private static final int ENOUGH_EVENTS = 4;
    private static final int ENOUGH_SECONDS = 15;

    private final SplittableRandom random;
    private final Topology topology;
    private int voters;

    private SequenceGenerator(long seed, boolean hasThreeStaticVoters) {
        random = new SplittableRandom(seed);
        voters = hasThreeStaticVoters ? 3 : Integer.parseInt(draw("3:6 5:1"));
        topology = new Topology(
                voters,
                Integer.parseInt(draw("0:5 1:1")),
                Topology.Tls.valueOf(draw(voters == 3 ? "NONE:22 QUORUM:2 ALL:1" : "NONE:28 QUORUM:2 ALL:1")),
                Integer.parseInt(draw("500:1 1000:2 2000:2")),
                Integer.parseInt(draw("0:3 2:1 5:2 10:2")),
                !hasThreeStaticVoters && random.nextBoolean());
    }

    static EventSequence generate(long seed) {
        return new SequenceGenerator(seed, false).sequence();
    }

    /**
     * Returns a mistake without TLS, which an outage may follow. Consecutive seeds take all mistakes in turn. Only every fourth seed
     * starts with ordinary steps, so that a short run reaches more mistakes.
     */
    public static EventSequence generateWithMistakes(long seed) {
        String kind = MISTAKES.get(Math.floorMod(seed, MISTAKES.size()));
        SequenceGenerator generator = new SequenceGenerator(seed, NEED_THREE_STATIC_VOTERS.contains(kind));
        List<List<OperatorEvent>> steps = new ArrayList<>();
        if (Math.floorMod(seed, ORDINARY_STEPS_PERIOD) == 1) {
            steps.addAll(generator.sequence().steps());
        }
        steps.addAll(generator.mistake(kind));
        return new EventSequence(generator.topology.withoutTls(), List.copyOf(steps));
    }

    private List<List<OperatorEvent>> mistake(String kind) {
        if (kind.equals("separate")) {
            return List.of(List.of(OperatorEvent.parse("separate()")));
        }
        String target = draw("leader:1 follower:2 other:1").replace("other", voters == 2 ? "follower" : "other");
        List<OperatorEvent> step = new ArrayList<>(List.of(
                kind.equals("corrupt") || kind.equals("unlist")
                        ? event(kind, target, "")
                        : OperatorEvent.parse("misconfigure(at=" + target + ",mistake=" + kind + ")")));
        if (!kind.equals("unlist") && random.nextInt(3) == 0) {
            step.add(event("unlist", target, ""));
        }
        return kind.equals("unlist") || random.nextBoolean()
                ? List.of(step, List.of(event(draw("kill:2 freeze:1 cut-link:1"), target, "12")))
                : List.of(step);
    }

    private EventSequence sequence() {
        List<List<OperatorEvent>> steps = new ArrayList<>();
        if (random.nextInt(100) < (topology.isDynamic() ? 15 : 45)) {
            steps.addAll(roundTrip());
        }
        while (!isLongEnough(steps)) {
            steps.addAll(random.nextInt(100) < 55 ? List.of(pair()) : alone());
        }
        return new EventSequence(topology, List.copyOf(steps));
    }

    private boolean isLongEnough(List<List<OperatorEvent>> steps) {
        int events = steps.stream().mapToInt(List::size).sum();
        int seconds = steps.stream()
                .mapToInt(step ->
                        3 + step.stream().mapToInt(this::estimatedSeconds).max().orElse(0))
                .sum();
        return events >= ENOUGH_EVENTS || (events >= MIN_EVENTS && seconds >= ENOUGH_SECONDS);
    }

    /** Removes voters one by one, and adds their ids again in one change. That change mostly meets an outage. */
    private List<List<OperatorEvent>> roundTrip() {
        int count = voters == 3 ? 1 : Integer.parseInt(draw("1:1 2:3"));
        List<List<OperatorEvent>> steps = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            steps.add(List.of(event("shrink", draw("leader:1 follower:1 other:2"), "")));
        }
        // Two voters cannot commit a reconfiguration until both run.
        String outage =
                draw(DURING_RETURN).replace("die", topology.isDynamic() && voters - count == 2 ? "kill" : "die");
        OperatorEvent grow = OperatorEvent.parse("grow(disk=" + draw("new:3 old:1") + ",count=" + count + ")");
        steps.add(
                outage.equals("none")
                        ? List.of(grow)
                        : List.of(event(outage, draw("leader:1 follower:2"), draw("8:1 17:1")), grow));
        return steps;
    }

    /** Returns one step with one event, or several changes of the membership in a row. */
    private List<List<OperatorEvent>> alone() {
        String kind = draw(ALONE);
        int count =
                kind.equals("resize") ? Integer.parseInt(draw(topology.isDynamic() ? "2:1 3:1 4:1" : "1:1 2:2")) : 1;
        List<List<OperatorEvent>> steps = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            steps.add(List.of(event(kind, target("leader:3 follower:2"), draw("1:1 3:2 8:2 12:1"))));
        }
        return steps;
    }

    private List<OperatorEvent> pair() {
        List<OperatorEvent> step = new ArrayList<>();
        OperatorEvent condition = event(draw(CONDITIONS), target("leader:1 follower:5"), draw("12:1 17:1 22:1"));
        step.add(condition);
        // A slow server falls behind only under load.
        boolean isSlow = condition.kind() == EventKind.SLOW_LINK || condition.kind() == EventKind.SLOW_DISK;
        if (random.nextInt(100) < (isSlow ? 85 : 10)) {
            step.add(event("burst", "", ""));
        }
        String others = !condition.has(EventParameter.AT)
                ? "leader:3 follower:1"
                : condition.text(EventParameter.AT).equals("leader") ? "follower:1" : "leader:1 other:3";
        step.add(event(draw(DURING_CONDITION), draw(others), draw("3:1 8:1 18:2")));
        return List.copyOf(step);
    }

    private String target(String weights) {
        return draw(topology.observers() > 0 ? weights + " observer:2" : weights);
    }

    private OperatorEvent event(String kind, String target, String seconds) {
        String at = "at=" + target;
        String lasting = at + ",for=" + seconds;
        return OperatorEvent.parse(
                switch (kind) {
                    case "resize" -> resize(target);
                    case "kill", "stop", "freeze" -> kind + "(" + lasting + ")";
                    case "roll" ->
                        "roll(probe=" + draw("ruok:3 srvr:2 none:1") + ",disk=" + draw("old:1 new:1") + ",order="
                                + draw("leader-first:1 leader-last:1") + ")";
                    case "slow-link" ->
                        "slow-link(" + lasting + ",kbit=" + draw("1000:2 2000:2 8000:1") + ",millis="
                                + draw("0:2 20:2 100:1") + ")";
                    case "cut-link" -> "cut-link(" + lasting + ",drop=" + draw("all:3 in:1 out:1 one-peer:1") + ")";
                    case "slow-disk" -> "slow-disk(" + lasting + ",millis=" + draw("50:1 300:2 1500:2 5000:1") + ")";
                    case "dns-outage" ->
                        "dns-outage(for=" + seconds + ",reply=" + draw("servfail:1 nxdomain:1 none:1") + ")";
                    case "burst" -> "burst(kb=" + draw("2000:1 4000:2") + ")";
                    case "idle" -> "idle(for=25)";
                    default -> kind + "(" + at + ")";
                });
    }

    /** Stays within one voter of the initial size, so that ids are removed and used again. */
    private String resize(String target) {
        boolean grows = voters == topology.voters() ? random.nextBoolean() : voters < topology.voters();
        voters += grows ? 1 : -1;
        return grows
                ? "grow(disk=" + draw("new:2 old:1") + ",count=1)"
                : "shrink(at=" + target.replace("observer", "follower") + ")";
    }

    private int estimatedSeconds(OperatorEvent event) {
        return switch (event.kind()) {
            case ROLL -> 3 * voters;
            case GROW, SHRINK -> topology.isDynamic() ? 2 : 3 * voters;
            default -> event.has(EventParameter.FOR) ? event.number(EventParameter.FOR) : 2;
        };
    }

    /** Draws from a list of {@code VALUE:WEIGHT}. */
    private String draw(String weights) {
        List<String> urn = Stream.of(weights.split(" "))
                .map(entry -> entry.split(":", 2))
                .flatMap(entry -> Collections.nCopies(Integer.parseInt(entry[1]), entry[0]).stream())
                .toList();
        return urn.get(random.nextInt(urn.size()));
    }
}
