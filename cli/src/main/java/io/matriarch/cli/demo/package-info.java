/**
 * {@code bin/matriarch demo}: runs an ensemble and its candidates in one process and prints what they do. Start at {@code Demo}, which
 * contains the steps. {@code DemoState} holds the state that the steps wait on, and a {@code Narrator} prints the events.
 *
 * <p>May use: testkit, candidate, and the core's trace events.
 */
@NullMarked
package io.matriarch.cli.demo;

import org.jspecify.annotations.NullMarked;
