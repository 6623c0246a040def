/** JMH microbenchmarks of the hot code paths, without network or disk I/O. */
@NullMarked
package io.matriarch.jmh;

import org.jspecify.annotations.NullMarked;
