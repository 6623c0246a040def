package io.matriarch.cli.shell;

import io.matriarch.admin.report.WordWrap;
import io.matriarch.cli.terminal.AnsiStyle;
import io.matriarch.cli.terminal.Columns;
import io.matriarch.cli.terminal.Wrapping;
import io.matriarch.wire.text.Hex;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import org.apache.zookeeper.version.Info;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Commands that control the shell itself. */
final class ControlCommands {
    private ControlCommands() {}

    static final class Connect implements Verb {
        @Parameters(paramLabel = "SERVERS", arity = "0..1")
        private @Nullable String servers;

        @Override
        public void run(Shell shell) throws ShellException, InterruptedException {
            String wanted = servers == null ? shell.session().servers() : servers;
            shell.connect(wanted);
            String id = Hex.of(shell.session().id().orElse(0L));
            shell.screen().printResult("", Map.of("connected", wanted, "session", id));
        }
    }

    @Command
    static final class Close implements Verb {
        @Override
        public void run(Shell shell) {
            shell.session().close();
            shell.screen().printResult("", Map.of("closed", shell.session().servers()));
        }
    }

    @Command
    static final class Quit implements Verb {
        @Override
        public void run(Shell shell) {
            shell.quit();
        }
    }

    @Command
    static final class History implements Verb {
        private static final int SHOWN = 20;

        @Override
        public void run(Shell shell) {
            List<String> all = shell.history();
            StringJoiner lines = new StringJoiner("\n");
            for (int i = Math.max(0, all.size() - SHOWN); i < all.size(); i++) {
                lines.add(i + " - " + all.get(i));
            }
            shell.screen().printResult(lines.toString(), Map.of("history", all));
        }
    }

    static final class Redo implements Verb {
        @Parameters(paramLabel = "N")
        private int number;

        @Override
        public void run(Shell shell) throws ShellException, InterruptedException {
            List<String> all = shell.history();
            if (number < 0 || number >= all.size() - 1) {
                throw ShellException.usage("redo: there is no command " + number + "; history lists them");
            }
            String line = all.get(number);
            if (line.startsWith("redo")) {
                throw ShellException.usage("redo: command " + number + " is itself a redo");
            }
            shell.again(line);
        }
    }

    @Command
    static final class ShowVersion implements Verb {
        @Override
        public void run(Shell shell) {
            String client = Info.MAJOR + "." + Info.MINOR + "." + Info.MICRO;
            shell.screen()
                    .printResult(
                            shell.version() + ", with ZooKeeper client " + client,
                            Map.of("version", shell.version(), "client", client));
        }
    }

    static final class Help implements Verb {
        @Parameters(paramLabel = "COMMAND", arity = "0..1")
        private @Nullable String about;

        @Override
        public void run(Shell shell) throws ShellException {
            if (about != null) {
                String name = about;
                Verbs.Entry entry = Verbs.named(name)
                        .orElseThrow(() ->
                                ShellException.usage("help: unknown command '" + name + "'; run help for a list"));
                shell.screen()
                        .printResult(
                                entry.synopsis() + "\n    " + entry.what(),
                                Map.of("command", entry.name(), "usage", entry.synopsis(), "what", entry.what()));
                return;
            }
            Screen screen = shell.screen();
            StringJoiner lines = new StringJoiner("\n");
            for (Verbs.Entry entry : Verbs.all()) {
                String name = String.format(Locale.ROOT, "%-20s ", entry.name());
                String entryLines = String.join("\n", WordWrap.withPrefix(name, entry.what(), Columns.ofTerminal()));
                lines.add(screen.ink(AnsiStyle.BOLD, name) + entryLines.substring(name.length()));
            }
            lines.add(Wrapping.atTerminal(
                    "Run help COMMAND for options. Quote arguments with spaces. Put -- before data starting with -."));
            screen.printResult(
                    lines.toString(),
                    Map.of(
                            "commands",
                            Verbs.all().stream().map(Verbs.Entry::synopsis).toList()));
        }
    }
}
