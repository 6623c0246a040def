package io.matriarch.provision.ensemble;

import io.matriarch.provision.host.Build;
import io.matriarch.provision.host.HostState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The differences between one backup host and the directory.
 *
 * @param files the host's directory in the ensemble directory
 * @param isDescribed false for a host that ensemble.json no longer names
 * @param state null if the host cannot be inspected
 * @param changed the names of the files that differ
 * @param allowsRestored whether the backup must accept servers that were restored
 */
public record BackupPlan(
        Path files,
        boolean isDescribed,
        @Nullable HostState state,
        List<String> changed,
        @Nullable Build upgrade,
        boolean allowsRestored) {
    String host() {
        return String.valueOf(files.getFileName());
    }

    boolean hasChanges() {
        return !steps().isEmpty();
    }

    List<String> steps() {
        if (!isDescribed) {
            return List.of("stop the backup, and keep its files");
        } else if (state == null) {
            return List.of("the backup is unknown, because the host cannot be inspected");
        } else if (!state.isInstalled()) {
            return List.of("install and start the backup");
        }
        List<String> steps = new ArrayList<>();
        if (upgrade != null) {
            steps.add("upgrade the backup " + upgrade.describeUpgradeFrom(Objects.requireNonNull(state.build())));
        }
        if (!changed.isEmpty()) {
            steps.add("copy the backup's " + String.join(", ", changed));
        }
        handEdits().forEach(name -> steps.add("move a hand edit of the backup's " + name + " to " + name + ".edited"));
        if (allowsRestored) {
            steps.add("continue the backup with the restored servers");
        }
        if (!steps.isEmpty() || !state.isRunning()) {
            steps.add(state.isRunning() ? "restart the backup" : "start the backup");
        }
        return List.copyOf(steps);
    }

    private List<String> handEdits() {
        return changed.stream()
                .filter(name -> state != null && state.facts().containsKey("edited:" + name))
                .toList();
    }

    void addTo(ObjectNode json) {
        json.put("host", host())
                .put("described", isDescribed)
                .put("state", state == null ? "unknown" : state.name())
                .put("version", state == null ? null : Objects.toString(state.build(), null))
                .put("upgrade", Objects.toString(upgrade, null))
                .put("allowRestored", allowsRestored)
                .put("hasChanges", hasChanges());
        changed.forEach(json.putArray("files")::add);
        handEdits().forEach(json.putArray("handEdits")::add);
    }
}
