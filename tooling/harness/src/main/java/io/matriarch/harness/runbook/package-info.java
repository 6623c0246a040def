/** The executable steps of the manual's runbooks. */
@NullMarked
package io.matriarch.harness.runbook;

import org.jspecify.annotations.NullMarked;
