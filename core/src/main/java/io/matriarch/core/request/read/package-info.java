/**
 * Answers reads from the tree and sets their watches. Large reads are estimated first, and done in slices.
 *
 * <p>Source: CLIENT-6.4, CLIENT-13 and CLIENT-16. May use the siblings {@code acl} and {@code flow}.
 */
@NullMarked
package io.matriarch.core.request.read;

import org.jspecify.annotations.NullMarked;
