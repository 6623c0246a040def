/**
 * Leader election for programs in other languages. This package has what {@code elect}, the sidecar and the witness share. No package of
 * this module prints or parses options. May use: the candidate library and the admin client.
 */
@NullMarked
package io.matriarch.supervisor;

import org.jspecify.annotations.NullMarked;
