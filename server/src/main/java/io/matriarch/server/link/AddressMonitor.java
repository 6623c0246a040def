package io.matriarch.server.link;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.config.AddressReview;
import io.matriarch.server.config.MemberConfig;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Logs the findings of {@link AddressReview} after the start, and again when the members or their addresses change. The review runs in
 * the background, so it delays neither the start nor an election. Event loop only.
 */
public final class AddressMonitor {
    private static final Duration PERIOD = Duration.ofSeconds(1);

    private final AddressBook book;
    private final NameLookup names;
    private final Function<List<MemberConfig>, List<AddressReview.Finding>> review;
    private final EventQueue events;
    /** The members and addresses of the last review. */
    private @Nullable List<?> reviewed;

    private boolean isReviewing;
    private List<String> warnings = List.of();

    /** @param review may block */
    public AddressMonitor(
            AddressBook book,
            NameLookup names,
            Function<List<MemberConfig>, List<AddressReview.Finding>> review,
            EventQueue events) {
        this.book = book;
        this.names = names;
        this.review = review;
        this.events = events;
    }

    /** Starts the periodic check. */
    public void begin(EventLoop loop) {
        Periodic.run(loop, PERIOD, this::check);
    }

    /** Returns the current findings. */
    public List<String> warnings() {
        return warnings;
    }

    void check() {
        List<MemberConfig> members = book.sids().stream()
                .map(sid -> Objects.requireNonNull(book.member(sid)))
                .toList();
        List<?> state =
                List.of(members, book.hosts().stream().map(names::knownAddress).toList());
        if (!isReviewing && !state.equals(reviewed)) {
            isReviewing = names.inBackground(() -> review.apply(members), findings -> {
                isReviewing = false;
                reviewed = state;
                report(findings.stream()
                        .map(finding -> finding.key() + ": " + finding.text())
                        .toList());
            });
        }
    }

    private void report(List<String> found) {
        for (String text : found) {
            if (!warnings.contains(text)) {
                events.traceLimited(
                        AddressMonitor.class, text, new TraceEvent.Warning(TraceEvent.Topic.ELECTION, text));
            }
        }
        warnings = found;
    }
}
