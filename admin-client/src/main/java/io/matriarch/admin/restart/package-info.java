/**
 * {@code matriarch ensemble safe-to-stop}, {@code rolling-restart} and {@code transfer-leader}: take servers out of service without losing
 * the quorum.
 *
 * <p>Source: docs/operations.md. May use: cli.ensemble.discovery.
 */
@NullMarked
package io.matriarch.admin.restart;

import org.jspecify.annotations.NullMarked;
