/**
 * A step of the build: gives each lambda and method reference in the launchers' jar a class of its own, as the JVM would on its first
 * use, so that a start, a first election and a first request link none. Start at {@link io.matriarch.lambdas.LambdaJar}.
 *
 * <p>Source: {@link java.lang.invoke.LambdaMetafactory}, and docs/adr/0011-lambdas-are-classes-in-the-launchers-jar.md. May use: ASM.
 */
@NullMarked
package io.matriarch.lambdas;

import org.jspecify.annotations.NullMarked;
