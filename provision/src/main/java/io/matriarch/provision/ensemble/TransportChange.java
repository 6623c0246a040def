package io.matriarch.provision.ensemble;

import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.Inventory.Transport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The values of {@code --ssh} and {@code --package}. Null keeps the value that the directory has. */
public record TransportChange(
        @Nullable String ssh, @Nullable Path software) {
    /** Stores the options that were specified. */
    public void applyTo(EnsembleDirectory directory) throws IOException {
        if (software != null
                && !(Files.isRegularFile(software) && software.toString().matches(".*\\.(deb|tar\\.gz|tgz)"))) {
            throw new IllegalArgumentException("--package " + software + ": expected an existing .tar.gz or .deb file");
        } else if (ssh != null && ssh.isBlank()) {
            throw new IllegalArgumentException("--ssh is empty: expected a command, or 'none'");
        }
        Transport stored = directory.inventory().transport();
        Transport wanted = new Transport(
                ssh == null ? stored.ssh() : ssh,
                software == null ? stored.software() : software.toAbsolutePath().toString());
        if (!wanted.equals(stored)) {
            directory.save(directory.inventory().with(wanted));
        }
    }
}
