/**
 * Takes servers out of service without losing the quorum: the check whether one is safe to stop, and the rolling restart.
 *
 * <p>Source: docs/guide/operations.md.
 */
@NullMarked
package io.matriarch.admin.restart;

import org.jspecify.annotations.NullMarked;
