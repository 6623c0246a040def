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
final class WordAnswers {
    private final ServerConfig config;
    private final ClientPort.Answers answers;
    private final EventLoop loop;
    private final ClientPort port;
    private final FourLetterWords words;

    WordAnswers(ServerConfig config, ClientPort.Answers answers, EventLoop loop, ClientPort port) {
        this.config = config;
        this.answers = answers;
        this.loop = loop;
        this.port = port;
        this.words = new FourLetterWords(config);
    }

    /**
     * Handles the command at the start of {@code said} if it is complete, and returns whether it was. {@code isEnded} is true if the client
     * will send no more input.
     */
    boolean hear(String word, Bytes said, boolean isEnded, ClientLink asking) {
        boolean isComplete = isComplete(word, said, isEnded);
        if (isComplete) {
            answer(word, said, asking);
        }
        return isComplete;
    }

    private boolean isComplete(String word, Bytes said, boolean isEnded) {
        if (word.equals(LeadWord.NAME)) {
            return isEnded || LeadWord.isComplete(said);
        }
        return !word.equals(TraceMaskWord.NAME) || words.refusal(word) != null || TraceMaskWord.isComplete(said);
    }

    private void answer(String word, Bytes said, ClientLink asking) {
        if (word.equals(LeadWord.NAME)) {
            lead(LeadWord.server(said), asking);
            return;
        }
        String refusal = words.refusal(word);
        if (refusal != null) {
            asking.answer(refusal);
            return;
        }
        if (word.equals(TraceMaskWord.NAME)) {
            asking.answer(words.setTraceMask(TraceMaskWord.mask(said)));
            return;
        }
        if (word.equals(FourLetterWords.JOURNAL)) {
            answers.journal().thenAcceptAsync(asking::answer, loop);
            return;
        }
        if (word.equals(FourLetterWords.STANDING)) {
            asking.answer(answers.standing(port.connectionCount() - 1));
            return;
        }
        ServerFigures now = answers.figures();
        if (word.equals(FourLetterWords.MONITOR) && (now.isServing() || now.isReadOnly())) {
            answers.measured().readings().thenApply(Readings::mntr).thenAcceptAsync(asking::answer, loop);
            return;
        }
        PeerInspection inspection = answers.inspection();
        List<ConnectionLine> lines = port.connections(asking);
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
            CompletableFuture.supplyAsync(() -> words.answer(word, sources)).thenAcceptAsync(asking::answer, loop);
        } else {
            asking.answer(words.answer(word, sources));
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

    private void lead(@Nullable ServerId server, ClientLink asking) {
        String refusal = LeadWord.refusal(config.fourLetterWords(), asking.conduit.remoteAddress());
        if (refusal != null || server == null) {
            asking.answer(refusal != null ? refusal : LeadWord.USAGE);
        } else {
            answers.lead(server).thenAccept(asking::answer);
        }
    }
}
