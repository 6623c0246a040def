package io.matriarch.cli.adopt;

import org.jspecify.annotations.Nullable;

/**
 * One instruction for the operator.
 *
 * @param what the instruction, as a sentence
 * @param command a shell command; null if the step is manual
 */
record AdoptionStep(String what, @Nullable String command) {}
