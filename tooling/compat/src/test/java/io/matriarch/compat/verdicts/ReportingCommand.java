package io.matriarch.compat.verdicts;

/** The commands whose verdicts are judged. */
enum ReportingCommand {
    STATUS("status --json"),
    SAFE_TO_STOP("ensemble safe-to-stop ID --json"),
    VERIFY("ensemble verify --json"),
    VERIFY_AS_SUPERUSER("ensemble verify --json --auth digest:superuser"),
    TOP("ensemble top --duration 1s --json"),
    TRANSFER_LEADER("ensemble transfer-leader --to ID --auth digest:superuser"),
    VERIFY_BACKUP("backup --verify " + BackupCopies.INTACT + " --json"),
    VERIFY_TRUNCATED_BACKUP("backup --verify " + BackupCopies.TRUNCATED + " --json");

    private final String template;

    ReportingCommand(String template) {
        this.template = template;
    }

    /** Returns the arguments, with {@code ID} for the server's id. */
    String template() {
        return template;
    }

    String arguments(int serverId) {
        return template.replace("ID", String.valueOf(serverId));
    }

    boolean isBackup() {
        return this == VERIFY_BACKUP || this == VERIFY_TRUNCATED_BACKUP;
    }

    boolean printsJson() {
        return template.contains("--json");
    }
}
