package io.matriarch.provision.adopt;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The start command of an installation, and the result of running its scripts.
 *
 * @param options the JVM options that Matriarch would get
 * @param jvm null if the command was not tried
 * @param problems the reasons why the command fails or loses an option, each with its fix
 */
public record StartPlan(
        StartCommand command, JvmOptions options, @Nullable TrialJvm jvm, List<String> problems) {}
