package io.matriarch.server.config;

import io.matriarch.keys.internal.FileLimit;
import io.matriarch.server.config.Problem.Kind;
import io.matriarch.storage.PropertiesFile;
import io.matriarch.storage.PropertiesFile.Entry;
import io.matriarch.storage.TextFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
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
        List<Entry> entries;
        try {
            // Compat: ZooKeeper reads the file as Latin-1. Only a file with a byte order mark is decoded differently.
            String text = TextFiles.decode(settings.read(file, FileLimit.SETTINGS), StandardCharsets.ISO_8859_1);
            ConfigLimits.checkLines(text);
            List<Entry> all = new ArrayList<>();
            for (Entry entry : PropertiesFile.parse(text)) {
                if (entry.type() != PropertiesFile.Type.COMMENT) {
                    all.add(entry);
                }
            }
            entries = ConfigLimits.examined(all);
            if (entries.size() < all.size()) {
                settings.report(
                        Kind.WARNING,
                        file,
                        0,
                        (all.size() - entries.size())
                                + " lines have no effect, because later lines set the same keys; remove them");
            }
        } catch (ConfigLimits.ExceededException e) {
            settings.report(Kind.INVALID, file, e.line, String.valueOf(e.getMessage()));
            return false;
        } catch (IOException e) {
            settings.report(Kind.INVALID, file, 0, "cannot be read: " + TextFiles.describeReadError(e));
            return false;
        }
        for (Entry entry : entries) {
            if (entry.type() == PropertiesFile.Type.MALFORMED) {
                settings.report(Kind.INVALID, file, entry.line(), PropertiesFile.INVALID_ESCAPE);
            }
        }
        for (Setting setting : Setting.listOf(file.toString(), entries)) {
            take(
                    settings.addLine(ConfigKeys.isMembership(setting.key()) ? setting.withPlainNumber() : setting),
                    isDynamic);
        }
        return true;
    }

    private void take(Setting setting, boolean isDynamic) {
        if (ConfigKeys.isMembership(setting.key())) {
            settings.addMember(setting);
        } else if (isDynamic) {
            settings.report(
                    Kind.INVALID,
                    setting,
                    "a dynamic configuration file can contain only server., group and weight keys");
        } else if (ConfigKeys.isSupported(setting.key())) {
            settings.add(setting);
        } else {
            settings.addWithoutEffect(setting);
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
                    Kind.MEMBERSHIP,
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
