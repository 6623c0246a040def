package io.matriarch.provision.adopt;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The start command of an installation, and the result of running its scripts.
 *
 * @param options the JVM options that Matriarch would get
 * @param jvm null if the command was not tried
 * @param problems the reasons why the command fails or loses an option, each with its fix
 * @param unchecked why the trial could not be made, with the fix; null if it was made or is not applicable
 * @param unitVariables the variables that the steps add to the systemd unit
 */
public record StartPlan(
        StartCommand command,
        JvmOptions options,
        @Nullable TrialJvm jvm,
        List<String> problems,
        @Nullable String unchecked,
        Map<String, String> unitVariables) {}
