package io.matriarch.cli.shell;

import io.matriarch.cli.terminal.AnsiStyle;
import java.io.IOException;

/** The interactive prompt in a terminal. */
final class InteractivePrompt {
    private final Shell shell;

    InteractivePrompt(Shell shell) {
        this.shell = shell;
    }

    /** Runs until the user quits. Returns the status of the last command. */
    int run() throws IOException {
        try (LineEditor editor = new LineEditor(new Completion(shell.session()::standardClient))) {
            shell.screen().printAbove(editor::printAbove);
            int status = Shell.OK;
            while (!shell.isOver()) {
                String line = editor.read(prompt());
                if (line == null) {
                    break;
                }
                if (!line.isEmpty()) {
                    status = shell.execute(line);
                }
            }
            return status;
        } finally {
            shell.screen().printAbove(null);
        }
    }

    private String prompt() {
        String state = shell.session().state();
        AnsiStyle ink = state.startsWith("CONNECTED") ? AnsiStyle.GOOD : AnsiStyle.SERVER_A;
        return "[zk: " + shell.session().servers() + "(" + shell.screen().ink(ink, state) + ") "
                + shell.history().size() + "] ";
    }
}
