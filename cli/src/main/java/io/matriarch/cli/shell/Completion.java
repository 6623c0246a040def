package io.matriarch.cli.shell;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.ZooKeeper;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;

/** Completes command names, options and znode paths. */
final class Completion implements Completer {
    /** The maximum time that completion waits for the server. */
    private static final int TIMEOUT_MILLIS = 1_000;
    /** The maximum number of paths to suggest. */
    private static final int MAX_OFFERED = 500;

    private final ClientSource client;

    /** Supplies the client of the current session. */
    interface ClientSource {
        ZooKeeper get() throws ShellException;
    }

    Completion(ClientSource client) {
        this.client = client;
    }

    @Override
    public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
        String word = line.word().substring(0, line.wordCursor());
        if (line.wordIndex() == 0) {
            Verbs.all()
                    .forEach(entry -> candidates.add(
                            new Candidate(entry.name(), entry.name(), null, entry.what(), null, null, true)));
            return;
        }
        Verbs.named(line.words().get(0)).ifPresent(entry -> {
            if (entry.name().equals("help")) {
                Verbs.all().forEach(other -> candidates.add(new Candidate(other.name())));
            } else if (word.startsWith("-")) {
                entry.options().forEach(option -> candidates.add(new Candidate(option)));
            } else if (entry.takesPath() && (word.isEmpty() || word.startsWith("/"))) {
                paths(word, candidates);
            }
        });
    }

    private void paths(String word, List<Candidate> candidates) {
        int slash = word.lastIndexOf('/');
        String parent = slash <= 0 ? "/" : word.substring(0, slash);
        String prefix = slash <= 0 ? "/" : parent + "/";
        List<String> children = children(parent);
        children.stream()
                .map(child -> prefix + child)
                .filter(path -> path.startsWith(word))
                .limit(MAX_OFFERED)
                // Do not append a space, because the path may continue with a slash.
                .forEach(path -> candidates.add(
                        new Candidate(path, path.substring(prefix.length()), null, null, null, null, false)));
    }

    private List<String> children(String parent) {
        CompletableFuture<List<String>> answer = new CompletableFuture<>();
        try {
            client.get()
                    .getChildren(
                            parent,
                            false,
                            (code, path, context, names) ->
                                    answer.complete(names == null ? Collections.emptyList() : names),
                            null);
            return answer.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS).stream()
                    .sorted()
                    .toList();
        } catch (ShellException | IllegalArgumentException | TimeoutException | ExecutionException e) {
            // Completion is best effort.
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }
}
