/**
 * Checks of the process's environment, which Matriarch's commands use too. The subpackages implement the library. They use the records,
 * enums and interfaces of the public package, but never its facades. Nothing here is a public API, and it may change in any release.
 */
@NullMarked
package io.matriarch.candidate.internal;

import org.jspecify.annotations.NullMarked;
