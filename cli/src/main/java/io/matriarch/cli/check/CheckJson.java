package io.matriarch.cli.check;

import io.matriarch.admin.report.Outcome;
import io.matriarch.provision.check.LimitResult.Status;
import io.matriarch.provision.check.ServerCheck;
import io.matriarch.server.DryStart;
import io.matriarch.server.config.ConfigLine;
import io.matriarch.server.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Formats a {@link ServerCheck} as one JSON object, with the same content as {@link CheckText}. */
public final class CheckJson {

    private CheckJson() {}

    /** Returns the check as one line of JSON. */
    public static String of(ServerCheck check) {
        ObjectNode root = Json.MAPPER.createObjectNode();
        write(root, check);
        return Json.MAPPER.writeValueAsString(root);
    }

    /** Adds all fields of {@code check} to {@code root}. */
    public static void write(ObjectNode root, ServerCheck check) {
        root.put("file", check.config().file().toString());
        root.put(Outcome.FIELD, check.outcome().id());
        if (check.outcome() == Outcome.UNKNOWN) {
            root.putNull("starts");
        } else {
            root.put("starts", check.startExitCode() == 0);
        }
        root.put("exitCode", check.exitCode());
        strings(root.putArray("problems"), check.obstacles());
        strings(root.putArray("unchecked"), check.unchecked());
        DryStart start = check.start();
        strings(root.putArray("warnings"), check.warnings());
        strings(root.putArray("notices"), start == null ? List.of() : start.notices());
        ArrayNode settings = root.putArray("settings");
        Stream.of(
                        check.config().lines(),
                        check.config().options(),
                        check.config().defaults())
                .flatMap(List::stream)
                .forEach(line -> setting(settings.addObject(), line));
        ArrayNode ports = root.putArray("ports");
        check.ports()
                .forEach(
                        port -> ports.addObject().put("address", port.address()).put("for", port.purpose()));
        check.config().config().ifPresent(config -> {
            root.put("dataDir", config.dataDir().toAbsolutePath().normalize().toString());
            root.put(
                    "dataLogDir",
                    config.dataLogDir().toAbsolutePath().normalize().toString());
        });
        root.putObject("heap")
                .put("bytes", check.heap().bytes())
                .put("source", check.heap().source());
        ArrayNode limits = root.putArray("limits");
        check.limits().forEach((restriction, result) -> {
            ObjectNode node = limits.addObject().put("id", restriction.id()).put("status", nameOf(result.status()));
            strings(node.put("used", result.used()).put("limit", result.limit()).putArray("details"), result.details());
        });
        DryStart.Database database = start == null ? null : start.database();
        if (database != null) {
            root.putObject("database")
                    .put("znodes", database.znodes())
                    .put("snapshotZxid", database.snapshot())
                    .put("lastZxid", database.last())
                    .put("replayed", database.replayed())
                    .put("trusted", database.isTrusted());
        }
    }

    /** Appends {@code texts} to {@code array}. */
    public static void strings(ArrayNode array, List<String> texts) {
        texts.forEach(array::add);
    }

    static String nameOf(Status status) {
        return status.name().toLowerCase(Locale.ROOT);
    }

    private static void setting(ObjectNode node, ConfigLine line) {
        node.put("file", line.file());
        node.put("line", line.number() == 0 ? null : line.number());
        node.put("key", line.key());
        node.put("value", line.effect() == ConfigLine.Effect.DEFAULT ? null : line.value());
        node.put("effect", line.effect().name().toLowerCase(Locale.ROOT));
        node.put("meaning", line.meaning());
    }
}
