/**
 * {@code matriarch recover}: makes one survivor a working ensemble after the permanent loss of a majority.
 *
 * <p>Source: docs/disaster-recovery.md, ZAB-20. May use: cli.archive, cli.contact, cli.ensemble.discovery, cli.terminal.
 */
@NullMarked
package io.matriarch.backup.recover;

import org.jspecify.annotations.NullMarked;
