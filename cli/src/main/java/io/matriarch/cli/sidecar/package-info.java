/** The options of {@code matriarch sidecar}. The work is in {@code supervisor.sidecar}. */
@NullMarked
package io.matriarch.cli.sidecar;

import org.jspecify.annotations.NullMarked;
