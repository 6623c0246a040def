/**
 * The operations of {@code deploy}, {@code app}, {@code certs}, {@code member} and {@code init --from}. Each compares the directory with
 * the hosts and servers, so it can be repeated after an interruption.
 *
 * <p>Source: docs/reference/deploy.md.
 */
@NullMarked
package io.matriarch.provision.ensemble;

import org.jspecify.annotations.NullMarked;
