package io.matriarch.candidate;

/** The implementation of {@link CandidacyEvent.Warning}. */
record WarningEvent(String message) implements CandidacyEvent.Warning {}
