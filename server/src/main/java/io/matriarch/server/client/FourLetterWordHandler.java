package io.matriarch.server.client;

import io.matriarch.core.peer.PeerInspection;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.metrics.Readings;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.netty.channel.EventLoop;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Dispatches four-letter words: checks the whitelist, gathers the server state and sends the response. Core thread only. */
@SuppressWarnings("FutureReturnValueIgnored") // a caller that gets no response retries
final class FourLetterWordHandler {
    private final ServerConfig config;
    private final ClientPort.Answers answers;
    private final EventLoop loop;
    private final ClientPort port;
    private final FourLetterWords words;

    FourLetterWordHandler(ServerConfig config, ClientPort.Answers answers, EventLoop loop, ClientPort port) {
        this.config = config;
        this.answers = answers;
        this.loop = loop;
        this.port = port;
        this.words = new FourLetterWords(config);
    }

    /**
     * Handles the command at the start of {@code received} if it is complete, and returns whether it was. {@code isEnded} is true if the client
     * will send no more input.
     */
    boolean tryHandle(String word, Bytes received, boolean isEnded, ClientLink caller) {
        boolean isComplete = isComplete(word, received, isEnded);
        if (isComplete) {
            answer(word, received, caller);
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

    private void answer(String word, Bytes received, ClientLink caller) {
        if (word.equals(LeadCommand.NAME)) {
            lead(LeadCommand.server(received), caller);
            return;
        }
        String refusal = words.refusal(word);
        if (refusal != null) {
            caller.answer(refusal);
            return;
        }
        if (word.equals(TraceMaskCommand.NAME)) {
            caller.answer(words.setTraceMask(TraceMaskCommand.mask(received)));
            return;
        }
        if (word.equals(FourLetterWords.JOURNAL)) {
            answers.journal().thenAcceptAsync(caller::answer, loop);
            return;
        }
        if (word.equals(FourLetterWords.PEER)) {
            caller.answer(answers.standing(port.connectionCount() - 1));
            return;
        }
        ServerFigures now = answers.figures();
        if (word.equals(FourLetterWords.MONITOR) && (now.isServing() || now.isReadOnly())) {
            answers.measured().readings().thenApply(Readings::mntr).thenAcceptAsync(caller::answer, loop);
            return;
        }
        PeerInspection inspection = answers.inspection();
        List<ConnectionLine> lines = port.connections(caller);
        FourLetterWords.Sources sources = new FourLetterWords.Sources() {
            @Override
            public ServerFigures figures() {
                return now;
            }

            @Override
            public List<ConnectionLine> connections() {
                return lines;
            }

            @Override
            public int clientPort() {
                return port.boundPort();
            }

            @Override
            public int secureClientPort() {
                return port.secureBoundPort();
            }

            @Override
            public PeerInspection inspection() {
                return Objects.requireNonNull(inspection);
            }
        };
        if (word.equals(FourLetterWords.RESET)
                && now.isServing()
                && !config.metrics().isPrometheus()) {
            // Compat: srst does not reset Prometheus metrics.
            answers.measured().metrics().reset();
        }
        if (FourLetterWords.readsDirectories(word)) {
            CompletableFuture.supplyAsync(() -> words.answer(word, sources)).thenAcceptAsync(caller::answer, loop);
        } else {
            caller.answer(words.answer(word, sources));
        }
    }

    /** Returns the trace mask, as {@code gtmk} does. */
    long traceMask() {
        return words.traceMask();
    }

    /** Sets the trace mask, as {@code stmk} does. */
    String keepTraceMask(long mask) {
        return words.setTraceMask(mask);
    }

    private void lead(@Nullable ServerId server, ClientLink caller) {
        String refusal = LeadCommand.refusal(config.fourLetterWords(), caller.conduit.remoteAddress());
        if (refusal != null || server == null) {
            caller.answer(refusal != null ? refusal : LeadCommand.USAGE);
        } else {
            answers.lead(server).thenAccept(caller::answer);
        }
    }
}
