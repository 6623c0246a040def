package io.matriarch.server.internal.words;

import io.matriarch.core.peer.PeerInspection;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.http.BlockingWork;
import io.matriarch.server.internal.inspection.CallerAccess;
import io.matriarch.server.metrics.StatusSnapshot;
import io.matriarch.server.metrics.VisibleNames;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.netty.channel.EventLoop;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** Dispatches four-letter words: checks the whitelist, gathers the server state and sends the response. Core thread only. */
@SuppressWarnings("FutureReturnValueIgnored")
public // a caller that gets no response retries
final class FourLetterWordHandler {
    private static final int MAX_WAITING_LISTINGS = 256;

    private final ServerConfig config;
    private final WordSource source;
    private final EventLoop loop;

    private final FourLetterWords words;

    /** Listings are built one at a time, because each may take all the memory for reports. */
    private final Queue<Runnable> waitingListings = new ArrayDeque<>();

    private boolean isListing;

    public FourLetterWordHandler(ServerConfig config, WordSource source, EventLoop loop) {
        this.config = config;
        this.source = source;
        this.loop = loop;

        this.words = new FourLetterWords(config);
    }

    /**
     * Handles the command at the start of {@code received} if it is complete, and returns whether it was. {@code isEnded} is true if the client
     * will send no more input.
     */
    public boolean tryHandle(String word, Bytes received, boolean isEnded, WordCaller caller) {
        boolean isComplete = isComplete(word, received, isEnded);
        if (isComplete) {
            source.step("the four-letter word " + word, () -> answer(word, received, caller));
        }
        return isComplete;
    }

    private boolean isComplete(String word, Bytes received, boolean isEnded) {
        if (word.equals(LeadCommand.NAME)) {
            return isEnded || LeadCommand.isComplete(received);
        }
        return !word.equals(TraceMaskCommand.NAME)
                || words.refusal(word) != null
                || TraceMaskCommand.isComplete(received);
    }

    private void answer(String word, Bytes received, WordCaller caller) {
        if (word.equals(LeadCommand.NAME)) {
            lead(received, caller);
            return;
        }
        CallerAccess access = caller.access();
        String refusal = words.refusal(word, access, caller::isOperator);
        String change = FourLetterWords.CHANGES.get(word);
        if (change != null) {
            boolean canRun = word.equals(TraceMaskCommand.NAME)
                    || source.statusSnapshot().isAvailable();
            source.audit(access, change, refusal == null && canRun);
        }
        if (refusal != null) {
            caller.respond(refusal);
            return;
        }
        if (word.equals(TraceMaskCommand.NAME)) {
            caller.respond(words.setTraceMask(TraceMaskCommand.mask(received)));
            return;
        }
        if (word.equals("ruok") && !source.whenStarted().isDone()) {
            source.whenStarted().thenRun(() -> answer(word, Bytes.EMPTY, caller));
            return;
        }
        if (word.equals(FourLetterWords.JOURNAL)) {
            source.journal().thenAcceptAsync(caller::respond, loop);
            return;
        }
        if (word.equals(FourLetterWords.BUSY)) {
            caller.measureLoad().thenAcceptAsync(caller::respond, loop);
            return;
        }
        if (word.equals(FourLetterWords.PEER)) {
            source.standing(caller.connectionCount() - 1, caller).thenAcceptAsync(caller::respond, loop);
            return;
        }
        if (isListing && FourLetterWords.mayBeLong(word)) {
            if (waitingListings.size() < MAX_WAITING_LISTINGS) {
                waitingListings.add(() -> tryHandle(word, Bytes.EMPTY, true, caller));
            } else {
                caller.respond(word + " is not executed because too many listings are in progress. Retry later.\n");
            }
            return;
        }
        report(word, caller);
    }

    /** Handles the words that start from the server's status. */
    private void report(String word, WordCaller caller) {
        StatusSnapshot status = source.statusSnapshot();
        if (word.equals(FourLetterWords.MONITOR) && status.isAvailable()) {
            VisibleNames visible = source.visibleNames(caller);
            source.measured()
                    .readings()
                    .thenApply(readings -> readings.forCaller(visible).mntr())
                    .thenAcceptAsync(caller::respond, loop);
            return;
        }
        PeerInspection inspection = source.inspection();

        if (word.equals(FourLetterWords.RESET)
                && status.isServing()
                && !config.metrics().isPrometheus()) {
            // Compat: srst does not reset Prometheus metrics.
            source.measured().metrics().reset();
        }
        LongResponse listing = words.listing(word, status, inspection, caller);
        if (listing != null) {
            isListing = true;
            listing.send(caller, loop, this::listed);
        } else if (FourLetterWords.readsDirectories(word)) {
            CompletableFuture.supplyAsync(
                            () -> words.answer(word, status, inspection, caller), BlockingWork.DIRECTORIES)
                    .thenAcceptAsync(caller::respond, loop);
        } else {
            caller.respond(words.answer(word, status, inspection, caller));
        }
    }

    private void listed() {
        isListing = false;
        while (!isListing && !waitingListings.isEmpty()) {
            waitingListings.remove().run();
        }
    }

    /** Returns the trace mask, as {@code gtmk} does. */
    public long traceMask() {
        return words.traceMask();
    }

    /** Sets the trace mask, as {@code stmk} does. */
    public void setTraceMask(long mask) {
        words.setTraceMask(mask);
    }

    private void lead(Bytes line, WordCaller caller) {
        ServerId server = LeadCommand.server(line);
        CallerAccess sender = LeadCommand.sender(line, caller.access(), config, source);
        String refusal = LeadCommand.refusal(line, caller.remoteAddress(), config, source.inspection(), sender);
        CompletableFuture<String> result = refusal != null || server == null
                ? CompletableFuture.completedFuture(refusal != null ? refusal : LeadCommand.USAGE)
                : source.lead(server);
        result.thenAccept(text -> {
            source.audit(sender, "transfer_leadership", text.startsWith("done"));
            caller.respond(text);
        });
    }
}
