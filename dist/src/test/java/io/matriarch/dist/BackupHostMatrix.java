package io.matriarch.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Deploys the backup with a prefix, on the host of a server. dist/debian/packages.sh covers systemd and a separate host. */
@EnabledOnOs(OS.LINUX)
class BackupHostMatrix extends LocalDeployment {
    private static final String BACKUP = "ensemble/local/127.0.0.1/backup";

    private Optional<ProcessHandle> backup() throws IOException {
        Path file = work.resolve(BACKUP + "/deploy/pid");
        return Files.exists(file)
                ? ProcessHandle.of(Long.parseLong(Files.readString(file).strip()))
                        .filter(process -> process.info().command().isPresent())
                : Optional.empty();
    }

    @AfterEach
    void stopBackup() throws IOException {
        backup().ifPresent(LocalDeployment::kill);
    }

    private void edit(String pattern, String replacement) throws IOException {
        Path file = work.resolve("ensemble/ensemble.json");
        Files.writeString(file, Files.readString(file).replaceFirst(pattern, replacement));
    }

    @Test
    void theBackup_followsTheDescription_andIsNeverDeleted() throws Exception {
        run(
                "matriarch init --client-port %d --quorum-port %d --election-port %d --admin-port %d --backup 127.0.0.1 127.0.0.1"
                        .formatted(port, FreePorts.next(), FreePorts.next(), FreePorts.next()));
        edit("\"metricsPort\" : \\d+", "\"metricsPort\" : " + FreePorts.next());
        assertThat(run("matriarch deploy --json"))
                .contains("\"backups\":[{\"host\":\"127.0.0.1\",\"described\":true,\"state\":\"missing\"");
        ProcessHandle first = backup().orElseThrow();
        assertThat(run("matriarch deploy 2>&1")).contains("Nothing to change.");
        assertThat(backup()).contains(first);

        run("matriarch certs renew");
        assertThat(backup().orElseThrow()).isNotEqualTo(first);
        assertThat(work.resolve(BACKUP + "/conf/quorum.pem"))
                .hasSameTextualContentAs(work.resolve("ensemble/backup/quorum.pem"));

        edit("\"retain\" : null", "\"retain\" : \"soon\"");
        assertThat(refused("matriarch deploy")).contains("line ", "'soon'");
        edit("\"soon\"", "\"14d\"");
        run("echo '# mine' >> " + BACKUP + "/conf/run");
        assertThat(run("matriarch deploy 2>&1")).contains("hand edit");
        assertThat(work.resolve(BACKUP + "/conf/run.edited")).content().contains("# mine");
        ProcessHandle last = backup().orElseThrow();
        assertThat(last.info().arguments().orElseThrow()).contains("--retain=14d", "--follow");

        edit("\"backup\" : \\{[^}]*}", "\"backup\" : null");
        assertThat(run("matriarch deploy 2>&1")).contains("stopped the backup");
        assertThat(last.info().command()).isEmpty();
        run("matriarch backup --verify " + BACKUP + "/data");
    }
}
