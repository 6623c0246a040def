package io.matriarch.cli.recover;

import io.matriarch.backup.recover.RecoveryOutput;
import io.matriarch.cli.terminal.InterruptNotice;
import io.matriarch.cli.terminal.Table;
import io.matriarch.cli.terminal.Wrapping;
import java.io.PrintWriter;
import java.util.List;

/** Prints the messages of a recovery, wrapped to the terminal's width. */
final class RecoveryPrinter implements RecoveryOutput {
    private final PrintWriter out;
    private final PrintWriter err;
    private final InterruptNotice notice;

    RecoveryPrinter(PrintWriter out, PrintWriter err, InterruptNotice notice) {
        this.out = out;
        this.err = err;
        this.notice = notice;
    }

    @Override
    public void survivors(List<Row> rows) {
        Table table = new Table();
        table.text("server", rows.stream().map(Row::server).toList());
        table.numbers("epoch", rows.stream().map(Row::epoch).toList());
        table.text("last zxid", rows.stream().map(Row::lastZxid).toList());
        table.text("comparison", rows.stream().map(Row::relation).toList());
        table.text("source", rows.stream().map(Row::source).toList());
        table.lines().forEach(out::println);
    }

    @Override
    public void paragraph(String text) {
        out.println();
        line(text);
    }

    @Override
    public void line(String text) {
        out.println(Wrapping.atTerminal(text));
        out.flush();
    }

    @Override
    public void literal(String text) {
        out.println("       " + text);
    }

    @Override
    public void warn(String text) {
        err.println("Warning: " + text);
    }

    @Override
    public void enter(String state) throws InterruptedException {
        notice.enter(state);
    }
}
