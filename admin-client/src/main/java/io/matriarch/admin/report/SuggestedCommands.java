package io.matriarch.admin.report;

import io.matriarch.wire.text.ShellWords;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Builds the commands that a tool prints, so that they reach the ensemble in the same way as the tool did.
 *
 * @param servers the value of {@code --servers}, without a chroot; null if the context supplies it
 * @param access the options for the context, TLS and credentials; they contain no secret
 * @param zooCfg the value of {@code --config}; null if there is none
 */
public record SuggestedCommands(
        @Nullable String servers,
        List<String> access,
        @Nullable Path zooCfg) {
    /** Adds no options. */
    public static final SuggestedCommands BARE = new SuggestedCommands(null, List.of(), null);

    private static final Pattern MENTION = Pattern.compile(
            "matriarch (ensemble status|ensemble verify|explain|restore --end-wait)(?: --servers HOSTS|(?=['),.]|$))");

    public SuggestedCommands withServers(String others) {
        return new SuggestedCommands(others, access, zooCfg);
    }

    /** Returns the connection options, quoted for a POSIX shell. */
    public String options() {
        return ShellWords.line(words());
    }

    private List<String> words() {
        List<String> words = new ArrayList<>(servers == null ? List.of() : List.of("--servers", servers));
        words.addAll(access);
        return words;
    }

    /** Returns {@code matriarch}, {@code command}, the connection options and {@code rest}, quoted for a POSIX shell. */
    public String line(List<String> command, Object... rest) {
        List<Object> words = new ArrayList<>(List.of("matriarch"));
        words.addAll(command);
        if (zooCfg != null && command.get(0).equals("ensemble")) {
            words.addAll(List.of("--config", zooCfg.toAbsolutePath()));
        }
        words.addAll(words());
        words.addAll(List.of(rest));
        return ShellWords.line(words);
    }

    /** Adds the options to the commands that a message recommends. Its author, which may be a server, does not know them. */
    public String complete(String message) {
        return equals(BARE)
                ? message
                : MENTION.matcher(message)
                        .replaceAll(found -> Matcher.quoteReplacement(
                                line(List.of(found.group(1).split(" ", -1)))));
    }
}
