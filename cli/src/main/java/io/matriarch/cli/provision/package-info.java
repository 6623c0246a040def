/**
 * The options, prompts and output of {@code init}, {@code deploy}, {@code app}, {@code certs} and {@code member}. The module
 * {@code provision} does their work.
 *
 * <p>Source: docs/guide/deploy.md, docs/guide/maintenance.md.
 */
@NullMarked
package io.matriarch.cli.provision;

import org.jspecify.annotations.NullMarked;
