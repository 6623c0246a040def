/** Classes that the candidate library shares with Matriarch's commands. They are not a public API and may change in any release. */
@NullMarked
package io.matriarch.candidate.internal;

import org.jspecify.annotations.NullMarked;
