package io.matriarch.compat.clickhouse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** A Node.js process that runs queries in embedded ClickHouse. */
final class EmbeddedClickHouse implements AutoCloseable {
    /** The directory in which {@code npm install chdb} ran. */
    static final String PROPERTY = "matriarch.chdb";

    private static final String PREFIX = "REPLY ";

    private final ChildProcess process;
    private final Writer queries;
    private final BufferedReader replies;
    private final Path log;

    /** The result as CSV on one line, or the error message. */
    record Outcome(boolean isOk, String text) {}

    /** Starts the process. {@code settings} is XML for the {@code <zookeeper>} section. */
    EmbeddedClickHouse(Path directory, List<String> servers, String settings) throws IOException {
        String nodes = servers.stream()
                .map(server -> "<node><host>" + server.replace(":", "</host><port>") + "</port></node>")
                .collect(Collectors.joining());
        Files.writeString(Files.createDirectories(directory).resolve("config.xml"), """
                <clickhouse>
                  <zookeeper>%s%s</zookeeper>
                  <keeper_map_path_prefix>/maps</keeper_map_path_prefix>
                  <send_crash_reports><enabled>false</enabled></send_crash_reports>
                  <logger><level>debug</level><console>1</console></logger>
                </clickhouse>
                """.formatted(nodes, settings));
        try (InputStream script = EmbeddedClickHouse.class.getResourceAsStream("/chdb_session.js")) {
            Files.copy(script, directory.resolve("session.js"));
        }
        log = directory.resolve("clickhouse.log");
        Path modules = Path.of(System.getProperty(PROPERTY), "node_modules").toAbsolutePath();
        process = ProcessCommand.of("node", "session.js")
                .in(directory)
                .env("NODE_PATH", modules.toString())
                .errorsTo(log)
                .start();
        queries = process.input();
        replies = process.reader();
    }

    Outcome attempt(String query) throws IOException {
        queries.write(query + "\n");
        queries.flush();
        for (String line = replies.readLine(); line != null; line = replies.readLine()) {
            if (line.startsWith(PREFIX)) {
                String[] fields = line.split(" ", 3);
                return new Outcome(fields[1].equals("ok"), fields[2]);
            }
        }
        throw new IOException("ClickHouse exited during " + query + "\n" + log());
    }

    /** Returns the result of a query that must succeed. */
    String query(String query) throws IOException {
        Outcome outcome = attempt(query);
        assertThat(outcome.isOk()).as("%s: %s", query, outcome.text()).isTrue();
        return outcome.text();
    }

    String log() throws IOException {
        return new String(Files.readAllBytes(log), UTF_8);
    }

    @Override
    public void close() {
        process.close();
    }
}
