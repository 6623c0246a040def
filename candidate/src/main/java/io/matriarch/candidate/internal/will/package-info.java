/** The last will: hands the session's password to a witness, which closes the session when this process dies. */
@NullMarked
package io.matriarch.candidate.internal.will;

import org.jspecify.annotations.NullMarked;
