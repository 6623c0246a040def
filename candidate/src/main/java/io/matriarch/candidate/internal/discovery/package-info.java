/** Service registration: ephemeral znodes at fixed paths, and the directory that reads them through {@code cache}. */
@NullMarked
package io.matriarch.candidate.internal.discovery;

import org.jspecify.annotations.NullMarked;
