package io.matriarch.cli.archive;

import io.matriarch.backup.archive.ArchiveException;
import io.matriarch.backup.archive.SourceConfig;
import io.matriarch.server.config.ToolConfig;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Resolves a command-line argument that may be a zoo.cfg instead of a data directory. */
public final class ConfigArgument {
    private ConfigArgument() {}

    /**
     * Returns the directories that {@code argument} configures; null if it is not a configuration file.
     *
     * @throws ParameterException if the file is invalid, or if a directory has no version-2
     */
    public static ToolConfig.@Nullable Directories directories(CommandSpec spec, Path argument) {
        try {
            return SourceConfig.directories(argument);
        } catch (ArchiveException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
    }
}
