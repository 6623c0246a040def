package io.matriarch.server.config;

import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the dynamic reconfiguration settings: whether it is enabled, where changes are saved, and the superuser (SURFACE-2). */
final class ReconfigReader {
    private static final String SUPER_DIGEST = "DigestAuthenticationProvider.superDigest";

    private final Settings settings;
    private final ConfigValues values;

    ReconfigReader(Settings settings, ConfigValues values) {
        this.settings = settings;
        this.values = values;
    }

    void read() {
        values.isReconfigEnabled = settings.strictBoolean("reconfigEnabled", false);
        values.configFile = settings.file().toAbsolutePath().normalize();
        String digest = settings.textOr(SUPER_DIGEST, "").strip();
        if (!digest.isEmpty()) {
            if (!digest.matches("[^:]+:[^:]+")) {
                settings.add(SUPER_DIGEST, "must have the form user:hash, with the hash as in a digest ACL");
            }
            values.superDigest = digest;
        }
        Path directory = values.configFile.getParent();
        if (values.isReconfigEnabled && directory != null && !Files.isWritable(directory)) {
            settings.add(
                    "reconfigEnabled",
                    "membership changes are saved in " + directory
                            + ", which is not writable by this process; change its owner to the user that runs the"
                            + " server");
        }
    }
}
