package io.matriarch.cli.shell;

import io.matriarch.admin.batch.BatchClient;
import io.matriarch.admin.connection.BufferLimit;
import io.matriarch.admin.context.Context;
import io.matriarch.admin.znode.ZnodeCommandException;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.cli.option.ParserSettings;
import io.matriarch.cli.shell.Verbs.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Parses and executes shell commands from any source. Not thread-safe. */
final class Shell {
    /** Exit status for success. */
    static final int OK = 0;
    /** Exit status for a command that failed. */
    static final int FAILED = 1;
    /** Exit status for an unknown command or invalid arguments. */
    static final int USAGE = 2;

    private static final Pattern ILLEGAL_PATH = Pattern.compile("Path must .*|Invalid path string .*|Path cannot .*");

    private final Session session;
    private final Screen screen;
    private final String version;
    private final List<String> history = new ArrayList<>();
    private final @Nullable ConnectionOptions connection;
    private boolean isOver;

    /** Creates a shell. {@code version} is the start of the {@code version} command's output. */
    Shell(Session session, Screen screen, String version) {
        this(session, screen, version, null);
    }

    /** Creates a shell that follows the context in {@code connection}. */
    Shell(Session session, Screen screen, String version, @Nullable ConnectionOptions connection) {
        this.connection = connection;
        this.session = session;
        this.screen = screen;
        this.version = version;
    }

    Session session() {
        return session;
    }

    /** Returns the ACL for a new znode if the command gives none. */
    List<ACL> defaultAcl() throws ShellException {
        Context context = connection == null ? null : connection.context();
        String acl = context == null ? null : context.acl();
        try {
            return acl == null ? ZooDefs.Ids.OPEN_ACL_UNSAFE : AclText.parse(acl);
        } catch (ShellException e) {
            throw ShellException.usage(context + ": matriarch.acl: " + e.text());
        }
    }

    /** Opens a new session, unless that would send the credentials of the default context to another ensemble. */
    void connect(String servers) throws ShellException, InterruptedException {
        if (connection != null
                && !servers.equals(session.servers())
                && !connection.client().appliesTo(servers)) {
            throw ShellException.usage("connect: the default context does not list " + servers
                    + "; start the shell with --servers, with --context none or with another context");
        }
        session.connect(servers);
    }

    Screen screen() {
        return screen;
    }

    String version() {
        return version;
    }

    /** Returns the client of the current session. */
    BatchClient zooKeeper() throws ShellException {
        return session.zooKeeper();
    }

    /** Returns the executed lines, oldest first. The last one is the current command. */
    List<String> history() {
        return history;
    }

    /** Makes the shell exit after the current command. */
    void quit() {
        isOver = true;
    }

    boolean isOver() {
        return isOver;
    }

    /** Executes a line and prints any error. Returns {@link #OK}, {@link #FAILED} or {@link #USAGE}. */
    int execute(String line) {
        return execute(line, "");
    }

    /** Like {@link #execute(String)}, but prefixes error messages with {@code where}. */
    int execute(String line, String where) {
        try {
            List<String> words = LineTokenizer.of(line, warning -> screen.warn(where + warning));
            if (!words.isEmpty()) {
                history.add(line.stripLeading());
                run(words);
            }
            return OK;
        } catch (ShellException e) {
            return failed(e, where);
        } catch (InterruptedException e) {
            return failed(ShellException.failed("INTERRUPTED", "interrupted"), where);
        }
    }

    /** Executes a command that is already split into words. */
    int execute(List<String> words) {
        try {
            history.add(String.join(" ", words));
            run(words);
            return OK;
        } catch (ShellException e) {
            return failed(e, "");
        } catch (InterruptedException e) {
            return failed(ShellException.failed("INTERRUPTED", "interrupted"), "");
        }
    }

    /** Executes a line from the history for {@code redo}. */
    void again(String line) throws ShellException, InterruptedException {
        run(LineTokenizer.of(line, screen::warn));
    }

    /** Prints the error, prefixed with {@code where}, and returns its status. */
    int failed(ShellException e, String where) {
        screen.failed(
                e.kind(),
                e.outcome(),
                where
                        + (connection == null
                                ? e.text()
                                : connection.suggestions().complete(e.text())));
        return e.status();
    }

    private void run(List<String> words) throws ShellException, InterruptedException {
        String name = words.get(0);
        Entry entry = Verbs.named(name)
                .orElseThrow(() -> ShellException.usage(
                        "unknown command '" + name + "'" + nearest(name) + "; run help for a list"));
        if (entry.name().equals("create") && words.indexOf("--") == words.size() - 1) {
            // The parser would drop the word, and the znode would have no data.
            throw ShellException.usage("create: nothing follows --; remove it, or write -- -- to store two hyphens");
        }
        Verb verb = entry.verb().get();
        try {
            CommandLine parser = ParserSettings.apply(new CommandLine(verb));
            List<String> arguments = words.subList(1, words.size());
            if (entry.name().equals("create")) {
                rejectFlagInPlaceOfData(parser, arguments);
            }
            parser.parseArgs(arguments.toArray(new String[0]));
            verb.run(this);
        } catch (ParameterException e) {
            throw ShellException.usage(entry.name() + ": " + wrong(e) + "; usage: " + entry.synopsis());
        } catch (ZnodeCommandException e) {
            throw ShellException.of(e);
        } catch (KeeperException e) {
            ShellException error = ErrorMessages.ofCommand(entry.name(), e, verb.subject());
            String size = ErrorMessages.isLostRead(entry.name(), e)
                    ? BufferLimit.explainLostRead(session.standardClient(), e.getPath())
                    : null;
            throw size == null ? error : ShellException.failed(error.kind(), error.text() + "; " + size);
        } catch (IllegalArgumentException e) {
            Matcher illegal = ILLEGAL_PATH.matcher(String.valueOf(e.getMessage()));
            if (!illegal.matches()) {
                throw e;
            }
            throw ShellException.usage(
                    entry.name() + ": " + e.getMessage() + "; a path must start with / and must not end with /");
        }
    }

    /**
     * Rejects a word such as {@code -e=false} if {@code create PATH [DATA [ACL]]} is also valid with that word as its data. picocli would
     * read it as a flag. No other command has optional data.
     */
    private static void rejectFlagInPlaceOfData(CommandLine parser, List<String> arguments) {
        int pathAt = 0;
        while (pathAt < arguments.size() && !arguments.get(pathAt).startsWith("/")) {
            pathAt++;
        }
        if (arguments.contains("--")) {
            return;
        }
        List<String> operands = new ArrayList<>();
        for (int i = pathAt + 1; i < arguments.size(); i++) {
            String word = arguments.get(i);
            boolean isTtl = arguments.get(i - 1).matches("-[a-z]*t");
            if (isFlagWithValue(parser, word) ? operands.isEmpty() : !isTtl && !word.matches("-[a-z].*")) {
                operands.add(word);
            }
        }
        boolean fits =
                operands.size() == 1 || (operands.size() == 2 && operands.get(1).matches("\\w+:.*:[cdrwa]*"));
        if (fits && isFlagWithValue(parser, operands.get(0))) {
            throw new ParameterException(
                    parser,
                    operands.get(0)
                            + " can be a flag or data (put a flag before the path, or put -- before data that starts with -)");
        }
    }

    private static boolean isFlagWithValue(CommandLine parser, String word) {
        int equals = word.indexOf('=');
        return word.startsWith("-")
                && equals > 1
                && word.substring(1, equals).chars().allMatch(letter -> isFlag(parser, (char) letter));
    }

    private static boolean isFlag(CommandLine parser, char letter) {
        OptionSpec option = parser.getCommandSpec().findOption(letter);
        return option != null && option.typeInfo().isBoolean();
    }

    private static String wrong(ParameterException e) {
        if (e instanceof UnmatchedArgumentException unmatched) {
            String first = unmatched.getUnmatched().get(0);
            return first.startsWith("-")
                    ? "unknown option " + first + " (put -- before data that starts with -)"
                    : "unexpected argument '" + first + "'";
        }
        if (e instanceof MissingParameterException missing
                && !missing.getMissing().isEmpty()) {
            return missing.getMissing().get(0).paramLabel() + " is missing";
        }
        // picocli adds this prefix to some messages.
        return String.valueOf(e.getMessage()).replaceFirst("^Error: ", "");
    }

    private static String nearest(String name) {
        Optional<String> nearest = Verbs.nearestTo(name);
        return nearest.map(other -> "; did you mean " + other + "?").orElse("");
    }
}
