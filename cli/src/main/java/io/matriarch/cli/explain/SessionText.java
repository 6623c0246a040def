package io.matriarch.cli.explain;

import io.matriarch.admin.report.WordWrap;
import io.matriarch.backup.history.SessionExplanation;
import io.matriarch.backup.history.SessionLookup;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.server.history.SessionHistory;
import io.matriarch.server.history.SessionHistory.Ephemeral;
import io.matriarch.server.history.SessionHistory.Mark;
import io.matriarch.server.internal.log.LogText;
import io.matriarch.wire.ZnodePath;
import io.matriarch.wire.text.Hex;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Formats the facts about a session: the answer, the details, and what is unknown. */
final class SessionText {
    private static final int MAX_LISTED = 20;
    private final SessionLookup.Result result;
    private final SessionExplanation explanation;
    private final SessionHistory history;
    private final List<Ephemeral> ephemerals;

    SessionText(SessionLookup.Result result) {
        this.result = result;
        this.explanation = new SessionExplanation(result);
        this.history = result.history();
        this.ephemerals = Objects.requireNonNullElse(history.ephemerals(), List.of());
    }

    List<String> lines(int width) {
        Map<String, List<String>> rows = new LinkedHashMap<>();
        rows.put("Cause", explanation.cause());
        rows.put(
                "Client",
                result.clients().stream()
                        .map(client -> client.address()
                                + (client.users().isEmpty() ? "" : " as " + String.join(", ", client.users())))
                        .distinct()
                        .toList());
        rows.put("Connection", explanation.connections());
        rows.put("Process", explanation.processes());
        rows.put(
                "Timeout",
                history.timeoutMillis() == 0 ? List.of() : List.of(TimeSpan.format(history.timeoutMillis())));
        rows.put("Opened", mark(history.opened()));
        rows.put("Last write", mark(history.lastWrite()));
        rows.put("Ended", mark(history.ended()));
        rows.put(
                history.ended() == null ? "Holds" : "Lost",
                explanation.leaderships().stream()
                        .map(each -> SessionExplanation.role(each) + " of " + ZnodePath.parentOrRoot(each.path())
                                + "; next: "
                                + (each.nextSession() == 0 ? "none" : "session " + Hex.of(each.nextSession())))
                        .toList());
        rows.put(history.ended() == null ? "Owns" : "Deleted", znodes());
        rows.put(
                "Not shown",
                history.omitted() == 0
                        ? List.of()
                        : List.of(
                                history.omitted() + " of its ephemeral znodes, because of ACLs or the limit of 1,000"));
        rows.put("Unknown", explanation.unknown());

        List<String> lines = new ArrayList<>(WordWrap.of(explanation.answer(), width));
        lines.add("");
        rows.forEach((label, texts) -> {
            for (int i = 0; i < texts.size() && i <= MAX_LISTED; i++) {
                String text = i == MAX_LISTED
                        ? "and " + (texts.size() - i) + " more: see --json"
                        : LogText.escape(texts.get(i));
                lines.addAll(
                        WordWrap.withPrefix(String.format(Locale.ROOT, "  %-12s", i == 0 ? label : ""), text, width));
            }
        });
        return lines;
    }

    private List<String> znodes() {
        if (history.ephemerals() != null && ephemerals.isEmpty() && history.omitted() == 0) {
            return List.of("no ephemeral znodes");
        }
        return ephemerals.stream()
                .map(each ->
                        each.path() + (each.position() > 1 ? " (number " + each.position() + " in its queue)" : ""))
                .toList();
    }

    private static List<String> mark(@Nullable Mark mark) {
        return mark == null ? List.of() : List.of(SessionExplanation.time(mark.timeMillis()) + ", zxid " + mark.zxid());
    }
}
