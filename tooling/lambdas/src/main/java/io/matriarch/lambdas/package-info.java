/**
 * A build step that generates a class for each lambda and method reference in the launchers' jar. The JVM would otherwise link them on
 * first use, which slows startup, the first election and the first request. The same step disables the server in ZooKeeper's library,
 * replaces the input loop of its shell, skips a DNS lookup of its client, relocates Commons CLI and upgrades picocli's class files.
 * Start at {@link io.matriarch.lambdas.LambdaJar}.
 *
 * <p>Source: {@link java.lang.invoke.LambdaMetafactory}, and docs/internals/adr/0011-lambdas-are-classes-in-the-launchers-jar.md. May use:
 * ASM.
 */
@NullMarked
package io.matriarch.lambdas;

import org.jspecify.annotations.NullMarked;
