/**
 * The annotation for classes that are not API, and the identity of the build. The subpackages hold the subjects that have no frozen class.
 *
 * <p>May use: the JDK.
 */
@NullMarked
package io.matriarch.server.internal;

import org.jspecify.annotations.NullMarked;
