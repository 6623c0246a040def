package io.matriarch.cli.contact;

import io.matriarch.admin.context.Context;
import io.matriarch.admin.context.Contexts;
import io.matriarch.cli.terminal.Table;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code matriarch context}: manages the user's named contexts and the default one. */
@Command(
        name = "context",
        mixinStandardHelpOptions = true,
        description = {
            "Save how to reach an ensemble: its servers, TLS and credentials.",
            "%nWith --servers or a zoo.cfg, the default context applies only if it lists all those hosts and ports."
                    + " A context from --context or MATRIARCH_CONTEXT always applies. --servers and --auth replace its"
                    + " servers and credentials, --client-configuration replaces the keys in that file, and --config"
                    + " replaces the servers and the settings for quorum ports.",
            "%nContexts are stored in ~/.config/matriarch, or below XDG_CONFIG_HOME. Only you can read them.%n"
        },
        commandListHeading = "%nCommands:%n",
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch context add dev --servers localhost:2181",
            "  matriarch context use dev",
            "  matriarch status --context prod"
        },
        subcommands = {
            AddContextCommand.class,
            ContextCommand.Use.class,
            ContextCommand.ListAll.class,
            ContextCommand.Show.class,
            ContextCommand.Remove.class
        })
public final class ContextCommand implements Callable<Integer> {
    private final Contexts contexts;

    @Spec
    private CommandSpec spec;

    /** Called by picocli. */
    public ContextCommand() {
        this(System.getenv());
    }

    ContextCommand(Map<String, String> environment) {
        contexts = new Contexts(environment);
    }

    @Override
    public Integer call() {
        spec.commandLine().usage(spec.commandLine().getErr());
        throw new ParameterException(spec.commandLine(), "a command is missing: add, use, list, show or remove");
    }

    /** The error handling that the subcommands share. */
    abstract static class Subcommand implements Callable<Integer> {
        @Spec
        CommandSpec spec;

        abstract void run(Contexts contexts, PrintWriter out) throws IOException;

        @Override
        public final Integer call() {
            try {
                run(
                        ((ContextCommand) spec.parent().userObject()).contexts,
                        spec.commandLine().getOut());
                return ExitCode.OK;
            } catch (IllegalArgumentException e) {
                throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
            } catch (IOException e) {
                note("cannot save the change: " + e + "; XDG_CONFIG_HOME selects another directory");
                return ExitCode.SOFTWARE;
            }
        }

        final void note(String text) {
            spec.commandLine().getErr().println(spec.qualifiedName() + ": " + text);
        }

        final void noteOverride(Contexts contexts) {
            String requested = contexts.requested(null);
            if (requested != null) {
                note(Contexts.VARIABLE + "=" + requested + " overrides the default in this environment");
            }
        }
    }

    @Command(name = "use", mixinStandardHelpOptions = true, description = "Set the default context.")
    static final class Use extends Subcommand {
        @Parameters(paramLabel = "NAME|PATH", description = "A name, a context file, its directory, or 'none'.")
        private String name = "";

        @Override
        void run(Contexts contexts, PrintWriter out) throws IOException {
            String result = name.equals(Contexts.NONE)
                    ? "There is no default context now."
                    : "The default context is now " + contexts.portable(name) + " (" + servers(contexts.read(name))
                            + ").";
            contexts.setDefault(name);
            out.println(result);
            noteOverride(contexts);
        }
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "List the contexts, and mark the default one.")
    static final class ListAll extends Subcommand {
        @Option(names = "--json", description = "Print one JSON object per line.")
        private boolean isJson;

        @Override
        void run(Contexts contexts, PrintWriter out) {
            List<String> names = new ArrayList<>(contexts.names());
            String chosen = contexts.defaultName();
            if (chosen != null && !names.contains(chosen)) {
                names.add(chosen);
            }
            if (names.isEmpty()) {
                note("there are no contexts; create one with 'matriarch context add'");
                return;
            }
            if (isJson) {
                names.forEach(name -> out.println(json(contexts, name).put("default", name.equals(chosen))));
                noteOverride(contexts);
                return;
            }
            Table table = new Table();
            table.text(
                    "default",
                    names.stream().map(name -> name.equals(chosen) ? "*" : "").toList());
            table.text("name", names);
            table.text(
                    "servers",
                    names.stream().map(name -> describe(contexts, name)).toList());
            table.lines().forEach(out::println);
            noteOverride(contexts);
        }

        private static ObjectNode json(Contexts contexts, String name) {
            ObjectNode json = JsonNodeFactory.instance.objectNode().put("name", name);
            try {
                return json.put("servers", contexts.read(name).servers());
            } catch (IllegalArgumentException e) {
                return json.put("error", e.getMessage());
            }
        }

        private static String describe(Contexts contexts, String name) {
            try {
                return servers(contexts.read(name));
            } catch (IllegalArgumentException e) {
                return "unusable: " + e.getMessage();
            }
        }
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Print a context without its secrets, and check its files.")
    static final class Show extends Subcommand {
        @Parameters(paramLabel = "NAME|PATH", arity = "0..1", description = "Default: the selected context.")
        private @Nullable String name;

        @Option(names = "--json", description = "Print one JSON object.")
        private boolean isJson;

        @Override
        void run(Contexts contexts, PrintWriter out) {
            Context context = contexts.selected(name);
            if (context == null) {
                throw new IllegalArgumentException("no context is selected; name one, or run 'matriarch context use'");
            }
            if (isJson) {
                ObjectNode json = JsonNodeFactory.instance
                        .objectNode()
                        .put("file", context.file().toString());
                context.printable().forEach(json.putObject("settings")::put);
                out.println(json);
            } else {
                out.println("# " + context.file());
                context.printable().forEach((key, value) -> out.println(key + "=" + value));
            }
            context.checkFiles();
        }
    }

    @Command(
            name = "remove",
            mixinStandardHelpOptions = true,
            description = "Remove a context. The files that it refers to stay.")
    static final class Remove extends Subcommand {
        @Parameters(paramLabel = "CONTEXT", description = "The name of the context.")
        private String name = "";

        @Override
        void run(Contexts contexts, PrintWriter out) throws IOException {
            boolean wasDefault = name.equals(contexts.defaultName());
            contexts.remove(name);
            out.println("Removed context " + name + "." + (wasDefault ? " There is no default context now." : ""));
        }
    }

    private static String servers(Context context) {
        return Objects.requireNonNullElse(context.servers(), "no servers");
    }
}
