/**
 * Starts the child processes of tests, and kills them when the test or its JVM ends. {@link io.matriarch.harness.process.ProcessCommand} is
 * the entry point. Depends only on the JDK.
 */
@NullMarked
package io.matriarch.harness.process;

import org.jspecify.annotations.NullMarked;
