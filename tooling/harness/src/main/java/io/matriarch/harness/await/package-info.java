/** Waiting for conditions that have no notification. This package is the only one that configures Awaitility. */
@NullMarked
package io.matriarch.harness.await;

import org.jspecify.annotations.NullMarked;
