package io.matriarch.sim.world;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.wire.Zxid;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Collects what a reader of a scenario wants to know: the decisions of the election, the synchronizations and the servers' status. */
final class ScenarioTranscript {
    private static final Pattern STEP = Pattern.compile("\\s*[0-9.]+ s([0-9]+) +(.*)");
    private static final List<Shown> SHOWN = List.of(
            new Shown(
                    "LeaderDecided\\[vote=\\((.*?)\\) in round (\\d+), as=(\\w+), rule=(\\w+),.*",
                    "$3 ($1) in round $2, by $4"),
            new Shown(
                    "LeaderEstablished\\[epoch=(\\d+), history=(\\w+),.*",
                    "is established in epoch $1 with history $2"),
            new Shown(
                    "DecisionDropped\\[vote=\\((.*?)\\) in round (\\d+), reason=(.*)\\]", "drops ($1) in round $2: $3"),
            new Shown("LearnerSynced\\[learner=(\\d+), how=([\\w ]+), upTo=(\\w+)\\]", "sync of $1 by $2 up to $3"));

    private record Shown(Pattern pattern, String text) {
        Shown(String pattern, String text) {
            this(Pattern.compile(pattern), text);
        }
    }

    private final List<String> happened = new ArrayList<>();
    private int printed;

    void add(String line) {
        happened.add(line);
    }

    /** Returns the lines that were added since the last call. */
    String takeNew() {
        String text = String.join("\n", happened.subList(printed, happened.size()));
        printed = happened.size();
        return text;
    }

    /** Returns the method of the learner's latest synchronization, as its leader reported it; empty if there was none. */
    String lastSyncOf(int learner) {
        Pattern sync = Pattern.compile("server (?!" + learner + " )\\d+ sync of " + learner + " by (.*) up to .*");
        return happened.stream()
                .map(sync::matcher)
                .filter(Matcher::matches)
                .map(found -> found.group(1))
                .reduce("", (earlier, later) -> later);
    }

    void addStatus(List<SimHost> hosts) {
        for (SimHost host : hosts) {
            if (host.isUp()) {
                happened.add("server " + host.sid() + ": " + status(host));
            }
        }
    }

    private static String status(SimHost host) {
        if (!(host.process() instanceof SimProcess)) {
            return host.server().describe();
        }
        PeerStatus status = host.peer().status();
        return status.role() + (status.leader() == null ? "" : " " + status.leader()) + " in round " + status.round()
                + ", epoch " + status.currentEpoch() + ", logged " + show(status.lastLogged())
                + (status.isServing() ? "" : ", not serving");
    }

    private static String show(Zxid zxid) {
        return "(" + zxid.epoch() + "," + zxid.counter() + ")";
    }

    /** Reads one step of the trace. */
    void read(String step) {
        Matcher head = STEP.matcher(step.lines().findFirst().orElse(""));
        if (!head.matches()) {
            return;
        }
        if (head.group(2).startsWith("** decides: ")) {
            happened.add("server " + head.group(1) + " " + head.group(2).substring("** decides: ".length()));
        }
        step.lines().skip(1).forEach(line -> {
            for (Shown shown : SHOWN) {
                Matcher found = shown.pattern.matcher(line);
                if (line.contains("-> trace ") && found.find()) {
                    String text = found.group().replaceFirst(shown.pattern.pattern(), shown.text);
                    happened.add("server " + head.group(1) + " " + text);
                }
            }
        });
    }
}
