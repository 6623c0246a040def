/** Leader election for programs in other languages. */
@NullMarked
package io.matriarch.supervisor;

import org.jspecify.annotations.NullMarked;
