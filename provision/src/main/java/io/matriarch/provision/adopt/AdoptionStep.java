package io.matriarch.provision.adopt;

import io.matriarch.provision.check.ShellVariable;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One instruction for the operator. No step is conditional, its command does all that its sentence says, and a command that waits fails
 * at a bound. {@code PrintedStepsTest} checks these rules.
 *
 * @param what the instruction, as a sentence
 * @param command a shell command; null if the step is manual
 */
public record AdoptionStep(String what, @Nullable String command) {

    /** Returns {@code steps}, after a step that asks for the variables of their commands, if they have any. */
    static List<AdoptionStep> withVariables(List<AdoptionStep> steps) {
        List<String> commands = steps.stream()
                .flatMap(step -> Stream.ofNullable(step.command()))
                .toList();
        String variables = ShellVariable.usedIn(commands).stream()
                .map(variable -> "Set the shell variable " + variable + " to " + variable.meaning + ".")
                .collect(Collectors.joining(" "));
        return variables.isEmpty()
                ? steps
                : Stream.concat(Stream.of(new AdoptionStep(variables, null)), steps.stream())
                        .toList();
    }
}
