package io.matriarch.admin.journal;

import io.matriarch.admin.report.WordWrap;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.journal.JournalEntry;
import io.matriarch.wire.election.PeerState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Draws an election as an SVG timeline: one lane per server, the phases above them, and each vote as an arrow from sender to receiver. */
public final class Timeline {
    private static final int WIDTH = 1100;
    private static final double LEFT = 110;
    private static final double RIGHT = 30;
    private static final double EDGE = 45;
    private static final double FIRST_LANE = 148;
    private static final double LANE = 78;
    private static final double BAR = 20;
    private static final double MARK = 9;
    /** The number of characters per line that safely fit in the small font. */
    private static final int NOTE_CHARS = 150;

    private final Election election;
    private final List<Phase> phases;
    private final Svg svg = new Svg(WIDTH);
    private final TimeScale scale;
    private final long zeroMicros;
    private final long fromMicros;
    private final long toMicros;
    private final Map<Long, Double> lanes = new TreeMap<>();

    private Timeline(Election election) {
        this.election = election;
        this.phases = shown(election);
        this.scale = new TimeScale(phases, LEFT + EDGE, WIDTH - LEFT - RIGHT - 2 * EDGE);
        this.zeroMicros = phases.get(0).fromMicros();
        this.fromMicros = scale.microsAt(LEFT);
        this.toMicros = scale.microsAt(WIDTH - RIGHT);
        double y = FIRST_LANE;
        for (long sid : election.servers()) {
            lanes.put(sid, y);
            y += LANE;
        }
    }

    /** Returns the timeline as an SVG document. */
    public static String of(Election election) {
        return new Timeline(election).draw();
    }

    /** Returns the phases to draw. Omits a long "first write" phase, which only shows that the clients were idle. */
    static List<Phase> shown(Election election) {
        List<Phase> all = new ArrayList<>(Phase.of(election));
        if (all.isEmpty()) {
            return List.of(new Phase(Phase.VOTING, election.firstLookMicros(), election.endMicros()));
        }
        Phase last = all.get(all.size() - 1);
        long before = last.fromMicros() - all.get(0).fromMicros();
        if (last.name().equals(Phase.FIRST_WRITE) && last.micros() > 2 * before) {
            all.remove(last);
        }
        return all;
    }

    private String draw() {
        svg.text(LEFT - 90, 32, ElectionText.title(election), "font-size=\"19\" font-weight=\"bold\"");
        svg.text(LEFT - 90, 54, subtitle(), "fill=\"#555\"");
        phaseBands();
        lanes.forEach(this::lane);
        arrows();
        lanes.forEach(this::marks);
        double y = FIRST_LANE + LANE * lanes.size() + 6;
        axis(y);
        y = legend(y + 44);
        y = notes(y + 10);
        return svg.document(y, ElectionText.title(election));
    }

    private String subtitle() {
        long total = election.endMicros() - zeroMicros;
        String length = election.establishedMicros() == null
                ? "no leader for " + Instants.span(total) + " so far"
                : Instants.span(total) + " from "
                        + (phases.get(0).name().equals(Phase.STARTING)
                                ? "the first start"
                                : "the last contact with the previous leader")
                        + " to the new leader";
        return length + "; times in ms" + (scale.isEven() ? "" : "; short phases are not to scale");
    }

    // --- the grid ----------------------------------------------------------------------------------------------------

    private void phaseBands() {
        double bottom = FIRST_LANE + LANE * lanes.size();
        boolean isShaded = true;
        for (Phase phase : phases) {
            double x = scale.at(phase.fromMicros());
            double w = scale.at(phase.toMicros()) - x;
            svg.rect(x, 72, w, bottom - 72, "fill=\"" + (isShaded ? "#f6f6f6" : "#ffffff") + "\"");
            svg.text(x + w / 2, 88, phase.name(), "text-anchor=\"middle\" font-size=\"12\"");
            svg.text(
                    x + w / 2,
                    104,
                    Instants.span(phase.micros()),
                    "text-anchor=\"middle\" font-size=\"12\" fill=\"#555\"");
            isShaded = !isShaded;
        }
    }

    private void axis(double y) {
        svg.line(LEFT, y, WIDTH - RIGHT, y, "stroke=\"#888\"");
        double free = 0;
        for (int i = 0; i <= phases.size(); i++) {
            long micros = i == 0 ? zeroMicros : phases.get(i - 1).toMicros();
            double x = scale.at(micros);
            svg.line(x, 72, x, y + 5, "stroke=\"#bbb\" stroke-dasharray=\"2 3\"");
            if (x > free) {
                svg.text(
                        x,
                        y + 19,
                        Instants.offset(micros - zeroMicros),
                        "text-anchor=\"middle\" font-size=\"12\" fill=\"#555\"");
                free = x + 52;
            }
        }
    }

    // --- lanes -------------------------------------------------------------------------------------------------------

    private void lane(long sid, double y) {
        svg.text(20, y + 34, "server " + sid, "font-weight=\"bold\"");
        String role = Long.valueOf(sid).equals(election.leader()) ? "elected" : election.isVoter(sid) ? "" : "observer";
        svg.text(20, y + 50, role, "font-size=\"11\" fill=\"#555\"");
        for (Lane.Interval interval : Lane.of(election, sid, fromMicros, toMicros)) {
            double x = scale.at(interval.fromMicros());
            String fill = interval.state() == Lane.State.DOWN ? "url(#none)" : interval.state().color;
            svg.rect(
                    x,
                    y + 28,
                    scale.at(interval.toMicros()) - x,
                    BAR,
                    "fill=\"" + fill + "\" stroke=\"#777\" stroke-width=\"0.5\"");
        }
    }

    private void marks(long sid, double y) {
        ServerEpisode term = election.participant(sid);
        if (term == null) {
            return;
        }
        double free = LEFT - 20;
        for (TimedEvent moment : term.search()) {
            if (!isMarked(moment.event())) {
                continue;
            }
            double at = scale.at(moment.micros());
            double x = Math.max(at, free);
            svg.line(at, y + 28, x, y + 14, "stroke=\"#555\" stroke-width=\"0.8\"");
            mark(x, y + 12, moment.event());
            free = x + 2 * MARK + 2;
        }
    }

    private static boolean isMarked(Record event) {
        return event instanceof TraceEvent.ElectionStarted
                || event instanceof TraceEvent.VoteChanged
                || event instanceof TraceEvent.QuorumAgreed
                || event instanceof TraceEvent.LeaderDecided;
    }

    private void mark(double x, double y, Record event) {
        if (event instanceof TraceEvent.ElectionStarted started) {
            svg.circle(x, y, MARK, "fill=\"#fff\" stroke=\"#b37400\" stroke-width=\"1.5\"");
            inMark(x, y, nameOf(started.ownVote()), "#222");
        } else if (event instanceof TraceEvent.VoteChanged changed) {
            svg.circle(x, y, MARK, "fill=\"#f2b134\" stroke=\"#b37400\" stroke-width=\"1.5\"");
            inMark(x, y, nameOf(changed.to()), "#222");
        } else if (event instanceof TraceEvent.QuorumAgreed) {
            svg.diamond(x, y, MARK + 1, "fill=\"#7a4fb5\"");
            inMark(x, y, "Q", "#fff");
        } else {
            svg.rect(x - MARK, y - MARK, 2 * MARK, 2 * MARK, "fill=\"#333\"");
            inMark(x, y, ((TraceEvent.LeaderDecided) event).as() == PeerState.LEADING ? "L" : "F", "#fff");
        }
    }

    private void inMark(double x, double y, String letter, String color) {
        svg.text(x, y + 4, letter, "text-anchor=\"middle\" font-size=\"11\" fill=\"" + color + "\"");
    }

    private static String nameOf(TraceEvent.Vote vote) {
        return vote.leader().value() < 0 ? "?" : vote.leader().toString();
    }

    // --- vote arrows -----------------------------------------------------------------------------------------------

    private void arrows() {
        for (ServerEpisode term : election.participants()) {
            List<TimedEvent> moments = term.search();
            for (int i = 0; i < moments.size(); i++) {
                if (moments.get(i).event() instanceof TraceEvent.VoteReceived word
                        && lanes.containsKey(word.from().value())) {
                    arrow(moments.get(i), word, changesVote(moments, i, word));
                }
            }
        }
    }

    /** Returns whether this notification made the receiver change its vote. */
    static boolean changesVote(List<TimedEvent> moments, int received, TraceEvent.VoteReceived word) {
        return received + 1 < moments.size()
                && moments.get(received + 1).event() instanceof TraceEvent.VoteChanged changed
                && changed.because().equals(word.from());
    }

    @SuppressWarnings("NullAway") // predates the check
    private void arrow(TimedEvent received, TraceEvent.VoteReceived word, boolean isTurning) {
        double x = scale.at(received.micros());
        if (x > WIDTH - RIGHT) {
            return;
        }
        TimedEvent sent = sendOf(election, received, word);
        double fromX = sent == null ? x : Math.min(scale.at(sent.micros()), x);
        double from = lanes.get(word.from().value()) + 28 + BAR / 2;
        double to = lanes.get(received.sid()) + 28 + BAR / 2;
        double edge = from < to ? BAR / 2 : -BAR / 2;
        String style = isTurning ? "stroke=\"#c77700\" stroke-width=\"1.8\"" : "stroke=\"#999\" stroke-width=\"0.8\"";
        String dashes = word.state() == PeerState.LOOKING ? "" : " stroke-dasharray=\"3 2\"";
        svg.line(Math.max(LEFT, fromX), from + edge, x, to - edge, style + dashes);
        svg.circle(x, to - edge, isTurning ? 3 : 2, isTurning ? "fill=\"#c77700\"" : "fill=\"#999\"");
    }

    /** Returns the sender's entry for a received vote, or null if the sender has no journal. */
    static @Nullable TimedEvent sendOf(Election election, TimedEvent received, TraceEvent.VoteReceived word) {
        ServerEpisode term = election.participant(word.from().value());
        if (term == null) {
            return null;
        }
        TimedEvent sent = null;
        for (TimedEvent moment : term.moments()) {
            boolean isMatch = moment.event() instanceof JournalEntry.Told one
                    && one.to().value() == received.sid()
                    && one.state() == word.state()
                    && one.vote().equals(word.vote())
                    && (sent == null || moment.micros() <= received.micros());
            sent = isMatch ? moment : sent;
        }
        return sent;
    }

    // --- legend and notes ------------------------------------------------------------------------------------------

    private double legend(double top) {
        double x = LEFT - 90;
        double y = top;
        for (Lane.State state : Lane.State.values()) {
            if (x + 40 + 6.6 * state.words.length() > WIDTH) {
                x = LEFT - 90;
                y += 24;
            }
            String fill = state == Lane.State.DOWN ? "url(#none)" : state.color;
            svg.rect(x, y - 10, 22, 12, "fill=\"" + fill + "\" stroke=\"#777\" stroke-width=\"0.5\"");
            svg.text(x + 28, y, state.words, "font-size=\"12\"");
            x += 46 + 6.6 * state.words.length();
        }
        y += 26;
        x = LEFT - 90;
        svg.circle(x + MARK, y - 4, MARK, "fill=\"#fff\" stroke=\"#b37400\" stroke-width=\"1.5\"");
        inMark(x + MARK, y - 4, "2", "#222");
        x = legendText(x, y, "initial vote");
        svg.circle(x + MARK, y - 4, MARK, "fill=\"#f2b134\" stroke=\"#b37400\" stroke-width=\"1.5\"");
        inMark(x + MARK, y - 4, "2", "#222");
        x = legendText(x, y, "adopted vote");
        svg.diamond(x + MARK, y - 4, MARK + 1, "fill=\"#7a4fb5\"");
        inMark(x + MARK, y - 4, "Q", "#fff");
        x = legendText(x, y, "saw a quorum");
        svg.rect(x, y - 4 - MARK, 2 * MARK, 2 * MARK, "fill=\"#333\"");
        inMark(x + MARK, y - 4, "L", "#fff");
        legendText(x, y, "decided to lead (L) or follow (F)");
        x = LEFT - 90;
        y += 24;
        svg.line(x, y - 4, x + 2 * MARK, y - 4, "stroke=\"#c77700\" stroke-width=\"1.8\"");
        x = legendText(x, y, "a vote that was adopted");
        svg.line(x, y - 4, x + 2 * MARK, y - 4, "stroke=\"#999\" stroke-width=\"0.8\"");
        x = legendText(x, y, "any other vote");
        svg.line(x, y - 4, x + 2 * MARK, y - 4, "stroke=\"#999\" stroke-width=\"0.8\" stroke-dasharray=\"3 2\"");
        legendText(x, y, "notification from a leader or follower");
        return y + 20;
    }

    private double legendText(double x, double y, String words) {
        svg.text(x + 2 * MARK + 6, y, words, "font-size=\"12\"");
        return x + 2 * MARK + 24 + 6.8 * words.length();
    }

    private double notes(double top) {
        Reasons reasons = new Reasons(election);
        List<String> notes = new ArrayList<>(WordWrap.of(String.join(" ", reasons.trigger()), NOTE_CHARS));
        notes.addAll(WordWrap.of(reasons.quorumSentence() + " Wait: " + reasons.waitSentence(), NOTE_CHARS));
        for (Reasons.Other other : reasons.others()) {
            notes.addAll(WordWrap.of("Why not server " + other.sid() + ": " + other.reason() + ".", NOTE_CHARS));
        }
        double y = top + 10;
        for (String note : notes) {
            svg.text(LEFT - 90, y, note, "font-size=\"12.5\"");
            y += 19;
        }
        return y + 6;
    }
}
