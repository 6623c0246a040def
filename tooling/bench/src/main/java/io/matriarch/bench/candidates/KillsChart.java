package io.matriarch.bench.candidates;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Draws the failover times as a bar chart with a logarithmic scale. */
final class KillsChart {
    private static final int WIDTH = 760;
    private static final int ROW = 44;
    private static final int TOP = 74;
    private static final int LEFT = 250;
    private static final int RIGHT = 700;

    /** The scale ranges from 1 ms to 100 s. */
    private static final int DECADES = 5;

    private static final String[] MARKS = {"1 ms", "10 ms", "100 ms", "1 s", "10 s", "100 s"};

    private final List<Row> rows = new ArrayList<>();

    /**
     * The results for one client library.
     * @param servers the name of the server implementation
     */
    record Row(String candidates, String servers, int kills, double medianMillis, double worstMillis) {}

    synchronized void add(Row row) {
        rows.add(row);
    }

    void write(Path file) throws IOException {
        Files.writeString(file, text());
    }

    synchronized String text() {
        int height = TOP + ROW * rows.size() + 34;
        StringBuilder svg = new StringBuilder();
        add(
                svg,
                "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %d %d' font-family='Helvetica, Arial,"
                        + " sans-serif' font-size='13'>",
                WIDTH,
                height);
        add(svg, "<rect width='100%%' height='100%%' fill='#fff'/>");
        add(
                svg,
                "<text x='20' y='22' font-size='17' font-weight='bold' fill='#222'>Failover"
                        + " time after kill -9 of a service&#39;s leader</text>");
        add(
                svg,
                "<text x='20' y='41' fill='#222'>Matriarch with its last will (needs a witness), compared with other libraries at their default timeouts</text>");
        for (int i = 0; i <= DECADES; i++) {
            double x = x(Math.pow(10, i));
            add(svg, "<line x1='%.0f' y1='%d' x2='%.0f' y2='%d' stroke='#ddd'/>", x, TOP - 8, x, height - 26);
            add(svg, "<text x='%.0f' y='%d' text-anchor='middle' fill='#666'>%s</text>", x, TOP - 14, MARKS[i]);
        }
        for (int i = 0; i < rows.size(); i++) {
            draw(svg, rows.get(i), TOP + ROW * i);
        }
        add(
                svg,
                "<text x='%d' y='%d' fill='#666' font-size='12'>Bar: median; line: maximum."
                        + " Three servers (etcd: one).</text>",
                LEFT,
                height - 8);
        return svg.append("</svg>\n").toString();
    }

    private static void draw(StringBuilder svg, Row row, int y) {
        boolean isMatriarch = row.candidates().startsWith("Matriarch");
        double median = x(row.medianMillis());
        double worst = x(row.worstMillis());
        add(svg, "<text x='20' y='%d' fill='#222'>%s</text>", y + 14, row.candidates());
        add(svg, "<text x='20' y='%d' fill='#666' font-size='12'>on %s servers</text>", y + 29, row.servers());
        add(
                svg,
                "<rect x='%d' y='%d' width='%.1f' height='18' fill='%s'/>",
                LEFT,
                y + 5,
                Math.max(1, median - LEFT),
                isMatriarch ? "#1b7f4b" : "#a7a7a7");
        add(svg, "<line x1='%.1f' y1='%d' x2='%.1f' y2='%d' stroke='#222'/>", median, y + 14, worst, y + 14);
        add(svg, "<text x='%.1f' y='%d' fill='#222'>%s</text>", worst + 6, y + 18, time(row.medianMillis()));
    }

    private static double x(double millis) {
        double share = Math.log10(Math.max(1, millis)) / DECADES;
        return LEFT + (RIGHT - LEFT) * Math.min(1, share);
    }

    private static String time(double millis) {
        return millis < 1000
                ? String.format(Locale.ROOT, "%.0f ms", millis)
                : String.format(Locale.ROOT, "%.0f s", millis / 1000);
    }

    private static void add(StringBuilder svg, String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
