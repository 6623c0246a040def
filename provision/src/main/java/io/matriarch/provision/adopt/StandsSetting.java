package io.matriarch.provision.adopt;

import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.text.ShellWords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The steps that add and remove the setting with which the first Matriarch voter leaves the leadership to ZooKeeper. */
final class StandsSetting {
    private static final String KEY = "matriarch.leader.stands";
    static final String LINE = KEY + "=false";

    private final Path zooCfg;
    private final boolean isContainer;
    private final boolean isSet;
    private final boolean isOption;

    StandsSetting(Adoption adoption, ServerConfig config) {
        this.zooCfg = adoption.installation().zooCfg().toAbsolutePath();
        this.isContainer = adoption.installation().isContainer();
        this.isSet = !config.leadership().standing().stands();
        this.isOption = isSet
                && adoption.check().config().lines().stream()
                        .noneMatch(line -> line.key().equals(KEY));
    }

    List<AdoptionStep> add() {
        String why = ", so that this server does not stay the leader.";
        if (isSet) {
            return List.of();
        }
        return List.of(
                isContainer
                        ? new AdoptionStep("Add " + LINE + " to the variable ZOO_CFG_EXTRA" + why, null)
                        : new AdoptionStep(
                                "Add a setting that ZooKeeper ignores" + why,
                                MigrationSteps.append(List.of(LINE), zooCfg)));
    }

    AdoptionStep remove() {
        return remove("Allow this server to lead");
    }

    /** The stopped ZooKeeper container has its own variables. */
    List<AdoptionStep> removeAfterRollback() {
        return isContainer ? List.of() : List.of(remove("Clean up"));
    }

    private AdoptionStep remove(String purpose) {
        if (isContainer || isOption) {
            return new AdoptionStep(
                    purpose + ": remove " + LINE + " from " + (isOption ? "the JVM options." : "ZOO_CFG_EXTRA."), null);
        }
        return new AdoptionStep(
                purpose + ": remove the setting.",
                "sed -i " + ShellWords.line(List.of("/^\\s*" + KEY + "/d", target())));
    }

    /** sed would replace a symbolic link with a file. */
    private Path target() {
        try {
            return zooCfg.toRealPath();
        } catch (IOException unreadable) {
            return zooCfg;
        }
    }
}
