package io.matriarch.provision.ensemble;

/** The size of a subtree. */
public record SubtreeUsage(long znodes, long bytes) {}
