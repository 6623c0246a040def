package io.matriarch.admin.journal;

import io.matriarch.admin.report.WordWrap;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.journal.JournalEntry;
import io.matriarch.wire.ServerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats an election as lines of a given width: a summary, the phases, and either the events or the vote table. */
public final class ElectionText {
    /** The maximum number of entries printed per list. The JSON output is complete. */
    static final int MAX_LINES = 60;

    private static final int LABEL_WIDTH = 11;
    private static final int BAR_WIDTH = 40;

    /** The width of the phase table to the left of the bars. */
    private static final int BEFORE_BARS = 53;

    /** Clients that were waiting for a leader are expected to write within this time after the election. */
    private static final long SOON_MICROS = 1_000_000;

    private final int width;
    private final @Nullable Phase idle;

    private final Election election;
    private final Reasons reasons;
    private final List<Phase> phases;
    private final long zeroMicros;
    private final List<String> lines = new ArrayList<>();

    private ElectionText(Election election, int width) {
        this.width = width;
        this.election = election;
        this.reasons = new Reasons(election);
        this.phases = new ArrayList<>(Phase.of(election));
        this.idle = idleIn(phases);
        phases.remove(idle);
        this.zeroMicros =
                phases.isEmpty() ? election.firstLookMicros() : phases.get(0).fromMicros();
    }

    /** Returns the "first write" phase if it is so long that the clients must have been idle, and null otherwise. */
    private static @Nullable Phase idleIn(List<Phase> phases) {
        Phase last = phases.isEmpty() ? null : phases.get(phases.size() - 1);
        if (last == null || !last.name().equals(Phase.FIRST_WRITE)) {
            return null;
        }
        long before = last.fromMicros() - phases.get(0).fromMicros();
        return last.micros() > Math.max(SOON_MICROS, 2 * before) ? last : null;
    }

    public static List<String> of(Election election, int width) {
        return format(election, width, ElectionText::events);
    }

    /** Lists every vote that was cast or received, instead of the events. */
    public static List<String> withVotes(Election election, int width) {
        return format(election, width, ElectionText::votes);
    }

    private static List<String> format(Election election, int width, Consumer<ElectionText> details) {
        ElectionText text = new ElectionText(election, width);
        text.summary();
        if (!election.isJoinOnly() && !text.phases.isEmpty()) {
            text.phaseTable();
        }
        details.accept(text);
        text.clocks();
        return text.lines;
    }

    /** Returns a one-line summary of the election. */
    public static String title(Election election) {
        Long established = election.establishedMicros();
        String leader = election.leader() == null ? "an unknown server" : "server " + election.leader();
        if (established == null) {
            return "No leader: election in progress since " + Instants.full(election.firstLookMicros()) + " UTC";
        } else if (election.isJoinOnly()) {
            return "Epoch " + election.epoch() + ": " + leader + " was already the leader when "
                    + election.participants().stream()
                            .map(term -> "server " + term.sid())
                            .collect(Collectors.joining(", "))
                    + " joined, " + Instants.full(established) + " UTC";
        }
        return "Epoch " + election.epoch() + ": " + leader + " became the leader at " + Instants.full(established)
                + " UTC";
    }

    private void summary() {
        lines.add(title(election));
        if (!phases.isEmpty() && election.establishedMicros() != null && !election.isJoinOnly()) {
            lines.addAll(WordWrap.withPrefix("  ", duration(), width));
        }
        lines.add("");
        labeled("Trigger", String.join(" ", reasons.trigger()));
        labeled("Quorum", reasons.quorumSentence());
        labeled("Wait", reasons.waitSentence());
        String label = "Others";
        for (Reasons.Other other : reasons.others()) {
            labeled(label, "server " + other.sid() + ": " + other.reason() + ".");
            label = "";
        }
        for (ServerEpisode term : election.later()) {
            labeled("Later", later(term));
        }
    }

    private String later(ServerEpisode term) {
        String server = "server " + term.sid();
        return term.epoch() == null
                ? server + " started looking at " + Instants.offset(term.fromMicros() - zeroMicros)
                        + " ms, and recorded no join."
                : server + " joined at " + Instants.offset(term.servingMicros() - zeroMicros)
                        + " ms, after looking for " + Instants.span(term.servingMicros() - term.fromMicros()) + ".";
    }

    private String duration() {
        long established = election.endMicros();
        String total = Instants.span(established - zeroMicros);
        String outage = "no leader for " + total;
        if (phases.get(0).name().equals(Phase.STARTING)) {
            outage = "leader established " + total + " after the first server started";
        } else if (!reasons.isEndKnown()) {
            outage = "no leader for " + Instants.span(established - election.firstLookMicros())
                    + " after detection, at most " + total + " in total";
        }
        if (idle != null) {
            return outage + "; no client wrote for " + Instants.span(idle.micros()) + " after that";
        }
        Phase last = phases.get(phases.size() - 1);
        return last.name().equals(Phase.FIRST_WRITE)
                ? outage + "; first write after " + Instants.span(last.toMicros() - zeroMicros)
                : outage;
    }

    private void labeled(String label, String text) {
        lines.addAll(WordWrap.withPrefix(String.format(Locale.ROOT, "  %-" + LABEL_WIDTH + "s", label), text, width));
    }

    private void phaseTable() {
        lines.add("");
        lines.add(String.format(Locale.ROOT, "  %-16s %10s %10s %10s", "phase", "from ms", "to ms", "duration"));
        long total =
                phases.isEmpty() ? 1 : Math.max(1, phases.get(phases.size() - 1).toMicros() - zeroMicros);
        int barWidth = Math.min(BAR_WIDTH, width - BEFORE_BARS);
        for (Phase phase : phases) {
            int from = (int) ((phase.fromMicros() - zeroMicros) * barWidth / total);
            int to = (int) ((phase.toMicros() - zeroMicros) * barWidth / total);
            String bar = " ".repeat(from) + "#".repeat(Math.max(1, to - from));
            lines.add(String.format(
                            Locale.ROOT,
                            "  %-16s %10s %10s %10s  %s",
                            phase.name(),
                            Instants.offset(phase.fromMicros() - zeroMicros),
                            Instants.offset(phase.toMicros() - zeroMicros),
                            Instants.span(phase.micros()),
                            bar)
                    .stripTrailing());
        }
    }

    // --- events ----------------------------------------------------------------------------------------------------

    private void events() {
        lines.add("");
        lines.add(String.format(Locale.ROOT, "  %9s  server", "ms"));
        List<TimedEvent> moments = shownEvents(election);
        moments.stream().limit(MAX_LINES).forEach(moment -> {
            String head = String.format(
                    Locale.ROOT, "  %9s  %-6d  ", Instants.offset(moment.micros() - zeroMicros), moment.sid());
            lines.addAll(WordWrap.withPrefix(
                    head, String.valueOf(JournalEventText.of(moment.sid(), moment.event())), width));
        });
        more(moments.size());
    }

    /** Returns the events to show: the end of the previous leader, the election, synchronization and the first write. */
    static List<TimedEvent> shownEvents(Election election) {
        List<TimedEvent> moments = new ArrayList<>(election.moments());
        for (ServerEpisode term : election.before()) {
            term.service().stream()
                    .filter(moment -> isEnd(moment.event()) && moment.micros() <= election.endMicros())
                    .forEach(moments::add);
        }
        for (ServerEpisode term : election.participants()) {
            term.service().stream()
                    .filter(moment -> moment.event() instanceof TraceEvent.LearnerSynced)
                    .filter(moment -> moment.micros() <= election.endMicros())
                    .forEach(moments::add);
        }
        election.participants().stream()
                .flatMap(term -> term.service().stream())
                .filter(moment -> moment.event() instanceof TraceEvent.FirstCommit)
                .min(Comparator.comparingLong(TimedEvent::micros))
                .ifPresent(moments::add);
        return moments.stream()
                .filter(moment -> JournalEventText.of(moment.sid(), moment.event()) != null)
                .sorted(Comparator.comparingLong(TimedEvent::micros))
                .toList();
    }

    private static boolean isEnd(Record event) {
        return event instanceof JournalEntry.Stopped || event instanceof TraceEvent.LeadHandedOver;
    }

    private void votes() {
        List<VoteRow> rows = VoteRow.of(election);
        if (rows.isEmpty()) {
            return;
        }
        lines.add("");
        lines.addAll(row("ms", "server", "action", "round", "epoch", "zxid", "sid", "reason"));
        rows.stream().limit(MAX_LINES).forEach(row -> {
            TraceEvent.Vote vote = row.vote();
            lines.addAll(row(
                    Instants.offset(row.micros() - zeroMicros),
                    Long.toString(row.sid()),
                    row.what(),
                    Long.toString(vote.round()),
                    isAbstention(vote.leader()) ? "-" : Long.toString(vote.peerEpoch()),
                    isAbstention(vote.leader()) ? "-" : JournalEventText.zxid(vote.zxid()),
                    isAbstention(vote.leader()) ? "-" : vote.leader().toString(),
                    row.why()));
        });
        more(rows.size());
    }

    private static boolean isAbstention(ServerId leader) {
        return leader.value() == Long.MIN_VALUE;
    }

    private List<String> row(
            String at, String sid, String what, String round, String epoch, String zxid, String leader, String why) {
        String head = String.format(
                Locale.ROOT, "  %9s  %-6s %-10s %5s %5s %12s %3s  ", at, sid, what, round, epoch, zxid, leader);
        return WordWrap.withPrefix(head, why, width).stream()
                .map(String::stripTrailing)
                .toList();
    }

    private void more(int count) {
        if (count > MAX_LINES) {
            lines.add("  and " + (count - MAX_LINES) + " more: see --json");
        }
    }

    // --- clocks ------------------------------------------------------------------------------------------------------

    private void clocks() {
        String apart =
                election.offsets().entrySet().stream().map(ElectionText::clock).collect(Collectors.joining(", "));
        lines.add("");
        labeled("Clocks", "aligned using the timestamps of exchanged votes: " + apart + ".");
    }

    private static String clock(Map.Entry<Long, Clocks.Offset> entry) {
        Clocks.Offset offset = entry.getValue();
        String server = "server " + entry.getKey();
        if (offset.errorMicros() < 0) {
            return server + " is not aligned";
        } else if (offset.aheadMicros() == 0) {
            return offset.errorMicros() == 0
                    ? server + " is the reference"
                    : server + " agreed within " + Instants.span(offset.errorMicros());
        }
        return server + (offset.aheadMicros() < 0 ? " was behind by " : " was ahead by ")
                + Instants.span(Math.abs(offset.aheadMicros())) + " +/- "
                + Instants.span(offset.errorMicros());
    }
}
