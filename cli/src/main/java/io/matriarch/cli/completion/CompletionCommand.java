package io.matriarch.cli.completion;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code matriarch completion SHELL}: prints a completion script. */
@Command(
        name = "completion",
        mixinStandardHelpOptions = true,
        description = {
            "Print the tab completion script for bash, zsh or fish.%n",
            "It completes commands, options, values, contexts and znode paths. Paths come from the servers that the"
                    + " command would use. Completion waits for them for at most 3s, or MATRIARCH_COMPLETION_TIMEOUT.%n"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  source <(matriarch completion bash)    in ~/.bashrc",
            "  source <(matriarch completion zsh)     in ~/.zshrc, after compinit",
            "  matriarch completion fish | source     in ~/.config/fish/config.fish",
            "%nTab completion in bash needs version 4, and on Debian the package bash-completion. The"
                    + " copies in the tarball's completions directory load faster than the command, and stay valid"
                    + " after an upgrade. Type --servers or --context before a znode path. With"
                    + " MATRIARCH_COMPLETION_TIMEOUT=0s, completion never connects."
        })
public final class CompletionCommand implements Callable<Integer> {
    enum Dialect {
        BASH,
        ZSH,
        FISH
    }

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "SHELL", description = "bash, zsh or fish.")
    private Dialect dialect = Dialect.BASH;

    @Override
    public Integer call() throws IOException {
        String name = "matriarch." + dialect.name().toLowerCase(Locale.ROOT);
        try (InputStream script = Objects.requireNonNull(CompletionCommand.class.getResourceAsStream(name))) {
            spec.commandLine().getOut().print(new String(script.readAllBytes(), StandardCharsets.UTF_8));
        }
        spec.commandLine().getOut().flush();
        return ExitCode.OK;
    }
}
