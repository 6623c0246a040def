/** Validates API requests: parameters, bodies, size limits, and the errors that result. */
@NullMarked
package io.matriarch.console.request;

import org.jspecify.annotations.NullMarked;
