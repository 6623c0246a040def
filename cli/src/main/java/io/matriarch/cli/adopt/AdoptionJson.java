package io.matriarch.cli.adopt;

import io.matriarch.admin.report.Outcome;
import io.matriarch.cli.check.CheckJson;
import io.matriarch.provision.adopt.Adoption;
import io.matriarch.provision.adopt.AdoptionStage;
import io.matriarch.provision.adopt.AdoptionStep;
import io.matriarch.provision.adopt.MigrationStages;
import io.matriarch.provision.adopt.MigrationSteps;
import io.matriarch.provision.adopt.RunningServer;
import io.matriarch.provision.adopt.StoredFiles;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.json.Json;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Formats an {@link Adoption} as one JSON object. Its {@code check} field is the output of {@code server --check --json}. */
final class AdoptionJson {
    private AdoptionJson() {}

    static String of(Adoption adoption) {
        ObjectNode root = Json.MAPPER.createObjectNode();
        List<String> obstacles = adoption.obstacles();
        root.put(Outcome.FIELD, adoption.outcome().id());
        root.put("canMove", adoption.outcome() == Outcome.DONE);
        root.put("moved", adoption.isMoved());
        root.put(
                "release",
                adoption.release() == null ? null : adoption.release().toString());
        root.put("configuration", adoption.installation().zooCfg().toString());
        root.put("environment", text(adoption.installation().environment()));
        RunningServer running = adoption.running();
        root.put("pid", running == null ? null : running.pid());
        root.put("user", adoption.user());
        root.put("service", adoption.around().service());
        StoredFiles files = adoption.files();
        if (files != null) {
            root.put("snapshots", files.snapshots()).put("logs", files.logs()).put("sizeBytes", files.sizeBytes());
        }
        CheckJson.strings(root.putArray("obstacles"), obstacles);
        CheckJson.strings(root.putArray("unchecked"), adoption.unchecked());
        CheckJson.strings(root.putArray("differences"), adoption.differences());
        CheckJson.strings(root.putArray("flags"), adoption.flags());
        ServerConfig config = adoption.check().config().config().orElse(null);
        if (config != null && adoption.hasSteps()) {
            MigrationSteps steps = new MigrationSteps(adoption, config);
            write(root.putArray("steps"), adoption.isMoved() ? List.of() : steps.migration());
            write(root.putArray("back"), steps.rollback());
            ArrayNode stages = root.putArray("stages");
            for (AdoptionStage stage : new MigrationStages(adoption, config).stages()) {
                ObjectNode node =
                        stages.addObject().put("number", stage.kind().number()).put("name", stage.kind().id);
                write(node.putArray("steps"), stage.steps());
                write(node.putArray("back"), stage.back());
            }
        }
        CheckJson.write(root.putObject("check"), adoption.check());
        return Json.MAPPER.writeValueAsString(root);
    }

    private static @Nullable String text(@Nullable Path path) {
        return path == null ? null : path.toString();
    }

    private static void write(ArrayNode array, List<AdoptionStep> steps) {
        steps.forEach(step -> array.addObject().put("what", step.what()).put("command", step.command()));
    }
}
