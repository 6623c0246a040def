package io.matriarch.server.config;

import io.matriarch.keys.internal.FileLimit;
import io.matriarch.storage.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Reads zoo.cfg and its optional dynamic configuration file, and classifies each key as supported, ignored or unknown. */
final class ConfigFiles {
    private final Settings settings;
    private long version;

    ConfigFiles(Settings settings) {
        this.settings = settings;
    }

    /** Returns false if zoo.cfg cannot be read, in which case nothing else can be checked. */
    boolean read() {
        if (!readFile(settings.file(), false)) {
            return false;
        }
        readDynamicFile();
        return true;
    }

    /** Returns the version in the name of the dynamic configuration file, or 0. */
    long version() {
        return version;
    }

    private boolean readFile(Path file, boolean isDynamic) {
        List<Setting> read;
        try {
            List<Setting> all = ConfigFile.read(file, settings.read(file, FileLimit.SETTINGS));
            read = ConfigLimits.examined(file.toString(), all);
            if (read.size() < all.size()) {
                settings.warnings()
                        .add(file + ": " + (all.size() - read.size()) + " lines have no effect, because later lines"
                                + " set the same keys; remove them");
            }
        } catch (ConfigLimits.ExceededException e) {
            settings.problems().add(String.valueOf(e.getMessage()));
            return false;
        } catch (IOException e) {
            settings.problems().add(file + ": cannot be read: " + TextFiles.describeReadError(e));
            return false;
        }
        for (Setting setting : read) {
            Setting plain = ConfigKeys.isMembership(setting.key()) ? setting.withPlainNumber() : setting;
            settings.addLine(plain);
            take(plain, isDynamic);
        }
        return true;
    }

    private void take(Setting setting, boolean isDynamic) {
        String key = setting.key();
        if (key.equals(ConfigFile.MALFORMED)) {
            settings.problems()
                    .add(setting.file() + ":" + setting.line() + ": " + Secrets.shownLine(setting.value())
                            + ": a \\u must be followed by four hexadecimal digits");
        } else if (ConfigKeys.isMembership(key)) {
            settings.addMember(setting);
        } else if (isDynamic) {
            settings.problems()
                    .add(setting.problem("a dynamic configuration file can contain only server., group and weight keys"
                            + KeyAdvice.forMemberLine(key)));
        } else if (ConfigKeys.isSupported(key)) {
            settings.add(setting);
        } else {
            warn(setting);
        }
    }

    /** Reports a setting that has no effect. {@link NearMisses} turns the warning into an error if the setting is protective. */
    private void warn(Setting setting) {
        String key = setting.key();
        settings.addWithoutEffect(key);
        if (!IgnoredZooKeeperKeys.isHarmless(key, setting.value())) {
            settings.warnings().add(setting.problem(KeyAdvice.forLine(setting)));
            String nearest = KeyAdvice.meantBy(key).stream().findFirst().orElse(null);
            if (nearest != null && !key.startsWith(Settings.PREFIX) && !ConfigKeys.isJvmOption(nearest)) {
                settings.addMisspelled(nearest, setting);
            }
        }
    }

    private void readDynamicFile() {
        Path file = settings.get(EnsembleKeys.DYNAMIC_FILE).orElse(null);
        if (file == null) {
            return;
        }
        if (!settings.memberSettings().isEmpty()) {
            settings.add(
                    EnsembleKeys.DYNAMIC_FILE,
                    "server lines must be either in this file or in the dynamic configuration" + " file, not in both");
        }
        if (!readFile(file, true)) {
            return;
        }
        if (settings.memberSettings().isEmpty()) {
            // Deviation: ZooKeeper starts standalone in this case, with the ensemble's data.
            settings.refuse(
                    Restriction.MEMBERSHIP,
                    EnsembleKeys.DYNAMIC_FILE,
                    "the file lists no servers, which can happen after a full disk; restore it, or copy it from"
                            + " another server");
        }
        String name = file.toString();
        String suffix = name.substring(name.lastIndexOf('.') + 1);
        if (name.contains(".dynamic.")) {
            try {
                version = Long.parseUnsignedLong(suffix, 16);
            } catch (NumberFormatException e) {
                settings.warn(
                        EnsembleKeys.DYNAMIC_FILE,
                        "the file name does not end with a hexadecimal configuration version; using version 0");
            }
        }
    }
}
