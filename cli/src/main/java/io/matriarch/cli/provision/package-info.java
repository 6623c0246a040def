/**
 * The commands that create an ensemble and take it through its life: {@code init}, {@code deploy}, {@code app}, {@code certs} and
 * {@code member}. Each compares the wanted state with the hosts and servers, so it can be repeated after an interruption.
 *
 * <p>Source: docs/guide/deploy.md, docs/guide/maintenance.md.
 */
@NullMarked
package io.matriarch.cli.provision;

import org.jspecify.annotations.NullMarked;
