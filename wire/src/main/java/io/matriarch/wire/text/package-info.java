/** Text encodings that the server and the tools share: JSON strings, shell words, hexadecimal ids, sizes and durations. */
@NullMarked
package io.matriarch.wire.text;

import org.jspecify.annotations.NullMarked;
