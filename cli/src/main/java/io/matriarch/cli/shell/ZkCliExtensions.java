package io.matriarch.cli.shell;

import io.matriarch.admin.connection.BufferLimit;
import io.matriarch.cli.terminal.AnsiStyle;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.jline.reader.Completer;
import picocli.CommandLine.Model.CommandSpec;

/** The features of {@code matriarch shell} that zkCli.sh adds to ZooKeeper's own shell. They use that shell's session. */
public final class ZkCliExtensions {
    private static final int CREATE_FIELD_BYTES = 47;
    private static final int SET_FIELD_BYTES = 20;

    private ZkCliExtensions() {}

    /** Returns whether {@code matriarch shell} has this option, which may be abbreviated or have an attached value. */
    public static boolean isShellOption(String argument) {
        String typed = argument.split("=", 2)[0];
        boolean isLong = typed.matches("--.+");
        return CommandSpec.forAnnotatedObject(new ShellCommand()).optionsMap().keySet().stream()
                .anyMatch(name -> isLong ? name.startsWith(typed) : name.equals(typed));
    }

    /** Resolves aliases and differences in case. Returns empty if {@code matriarch shell} has no such command. */
    public static Optional<String> commandName(String typed) {
        return Verbs.named(typed).map(Verbs.Entry::name);
    }

    /** Returns how {@code jute.maxbuffer} explains the failure of the command {@code words}; empty if it does not. */
    public static Optional<String> explainSize(
            List<String> words, KeeperException e, ZooKeeper client, String servers) {
        if (ErrorMessages.isLostRead(words.get(0), e)) {
            return Optional.ofNullable(BufferLimit.explainLostRead(client, e.getPath()));
        } else if (e.code() != KeeperException.Code.CONNECTIONLOSS) {
            return Optional.empty();
        }
        // zkCli's commands do not reveal their requests, so this estimates the fields around the path and the data.
        int bytes = (words.get(0).equals("create") ? CREATE_FIELD_BYTES : SET_FIELD_BYTES)
                + String.join("", words.subList(1, words.size())).getBytes(StandardCharsets.UTF_8).length;
        return Optional.ofNullable(new BufferLimit(client.getClientConfig(), servers).explainLostWrite(bytes));
    }

    /** Deletes a subtree of any size and prints the progress. Returns the error message, or empty after success. */
    public static Optional<String> drain(ZooKeeper client, String path, int batch) throws InterruptedException {
        try {
            SubtreeCommands.DeleteAll.drain(
                    client, screen(), path, Math.max(1, Math.min(batch, SubtreeCommands.DeleteAll.MAX_BATCH)));
            return Optional.empty();
        } catch (ShellException e) {
            return Optional.of(e.text());
        }
    }

    @SuppressWarnings("DefaultCharset") // the same encoding as the output of zkCli's commands
    private static Screen screen() {
        return new Screen(
                new PrintWriter(System.out), new PrintWriter(System.err), Screen.Style.PLAIN, AnsiStyle.isTerminal());
    }

    /** Runs {@code export}, {@code import} or {@code du}, prints the outcome and returns the exit code. The client stays open. */
    public static int transfer(List<String> words, ZooKeeper client, String servers) {
        Screen screen = screen();
        try (Session session = Session.borrowing(client, screen, servers)) {
            return new Shell(session, screen, "").execute(words);
        }
    }

    /** Returns a completer that looks up paths with the current {@code client}. */
    public static Completer completer(Supplier<ZooKeeper> client) {
        return new Completion(client::get);
    }
}
