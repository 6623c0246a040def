package io.matriarch.provision.check;

import java.util.List;
import java.util.stream.Stream;

/** A value in a printed command that only the operator knows. The shell does not run the command while the variable is unset. */
public enum ShellVariable {
    SERVERS("the client addresses of all servers, separated by commas"),
    SELF("this server's client address"),
    CONTEXT("the name or path of a context with the clients' TLS settings, if any, and a superuser's credentials"),
    CONTAINER("the name of ZooKeeper's container"),
    NEW_CONTAINER("the name of Matriarch's container");

    public final String meaning;

    ShellVariable(String meaning) {
        this.meaning = meaning;
    }

    /** Returns the variables that occur in {@code commands}. */
    public static List<ShellVariable> usedIn(List<String> commands) {
        return Stream.of(values())
                .filter(variable -> commands.stream().anyMatch(command -> command.contains(variable.word())))
                .toList();
    }

    /** Returns the shell word that expands to the value. */
    public String word() {
        return "\"${" + name() + ":?}\"";
    }
}
