package io.matriarch.provision.adopt;

import org.jspecify.annotations.Nullable;

/**
 * One instruction for the operator.
 *
 * @param what the instruction, as a sentence
 * @param command a shell command; null if the step is manual
 */
public record AdoptionStep(String what, @Nullable String command) {}
