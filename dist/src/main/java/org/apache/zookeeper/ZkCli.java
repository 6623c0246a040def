package org.apache.zookeeper;

import io.matriarch.admin.connection.BufferLimit;
import io.matriarch.admin.context.Context;
import io.matriarch.admin.context.Contexts;
import io.matriarch.admin.context.ScriptContexts;
import io.matriarch.cli.Start;
import io.matriarch.cli.option.ArgumentEncoding;
import io.matriarch.cli.shell.LineEditor;
import io.matriarch.cli.shell.ZkCliExtensions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.zookeeper.server.ExitCode;
import org.apache.zookeeper.util.ServiceUtils;

/**
 * The startup and the input loop of ZooKeeper's shell. The build step {@code ZkCliHooks} makes {@link ZooKeeperMain} call these methods.
 * Parsing, commands and messages remain ZooKeeper's. docs/reference/compatibility.md lists the differences.
 */
final class ZkCli {
    private ZkCli() {}

    /** Runs before the shell's static initializer, which starts logging and captures the streams. */
    static void prepare() {
        if (!System.getProperty("sun.java.command", "").startsWith(ZooKeeperMain.class.getName())) {
            // The process belongs to another program.
            return;
        }
        // Deviation: zkCli logs to standard output, between the results.
        System.getProperties().putIfAbsent("matriarch.log.level", "OFF");
        if (hasNoLocale()) {
            System.setOut(new PrintStream(System.out, true, StandardCharsets.UTF_8));
            System.setErr(new PrintStream(System.err, true, StandardCharsets.UTF_8));
        }
    }

    /** Replaces {@link ZooKeeperMain#main}. */
    static void start(String[] arguments) throws IOException, InterruptedException {
        ArgumentEncoding.exitIfDamaged(arguments);
        BufferLimit.liftFieldLimit();
        ZkCliArguments parsed = ZkCliArguments.parse(arguments);
        ScriptContexts contexts = new ScriptContexts(parsed.context());
        Context context = exitIfInvalid(() -> Optional.ofNullable(contexts.select(parsed.servers())))
                .orElse(null);
        List<String> words = new ArrayList<>(parsed.words());
        if (parsed.hasMatriarchOption()) {
            words.addAll(
                    0,
                    List.of(
                            "shell",
                            "--context",
                            context == null ? Contexts.NONE : context.file().toString()));
            Start.main(words.toArray(String[]::new));
            return;
        }
        String servers = context == null || parsed.servers() != null ? null : context.servers();
        if (servers != null) {
            words.addAll(0, List.of("-server", servers));
        }
        run(new ExtendedZooKeeperMain(words.toArray(String[]::new), contexts, context));
    }

    /** Reports an invalid context as zkCli reports an invalid client configuration, but without a stack trace. */
    static <T> T exitIfInvalid(Supplier<T> reader) {
        try {
            return reader.get();
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            ServiceUtils.requestSystemExit(ExitCode.INVALID_INVOCATION.getValue());
            throw e;
        }
    }

    /** Replaces {@code ZooKeeperMain.run}, which Kafka's subclass also calls. */
    static void run(ZooKeeperMain shell) throws IOException, InterruptedException {
        new DrainingDeleteAllCommand().addToMap(ZooKeeperMain.commandMapCli);
        if (shell.cl.getCommand() != null) {
            shell.processCmd(shell.cl);
        } else {
            readCommands(shell);
        }
        ServiceUtils.requestSystemExit(shell.exitCode);
    }

    private static void readCommands(ZooKeeperMain shell) throws IOException, InterruptedException {
        // Compat: scripts skip these lines by their text or their number.
        System.out.println("Welcome to ZooKeeper!");
        System.out.println("JLine support is " + (LineEditor.hasTerminal() ? "enabled" : "disabled"));
        if (LineEditor.hasTerminal()) {
            readTerminal(shell);
        } else {
            readScript(shell);
        }
    }

    private static void readTerminal(ZooKeeperMain shell) throws IOException, InterruptedException {
        try (LineEditor editor = new LineEditor(ZkCliExtensions.completer(() -> shell.zk))) {
            for (String text = editor.read(shell.getPrompt()); text != null; text = editor.read(shell.getPrompt())) {
                // Pasted text can have several lines. zkCli would ignore the later ones as extra arguments.
                for (String line : text.lines().toList()) {
                    shell.executeLine(line);
                }
            }
        }
    }

    private static void readScript(ZooKeeperMain shell) throws IOException, InterruptedException {
        BufferedReader script = new BufferedReader(
                new InputStreamReader(System.in, hasNoLocale() ? StandardCharsets.UTF_8 : Charset.defaultCharset()));
        for (String line = script.readLine(); line != null; line = script.readLine()) {
            shell.executeLine(line);
        }
    }

    /** Deviation: without a locale, zkCli replaces every character that is not ASCII. */
    private static boolean hasNoLocale() {
        return Charset.defaultCharset().equals(StandardCharsets.US_ASCII)
                || StandardCharsets.US_ASCII.aliases().contains(System.getProperty("stdout.encoding", ""));
    }
}
