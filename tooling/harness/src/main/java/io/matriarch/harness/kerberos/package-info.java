/** A Kerberos realm for tests. A module that uses it declares Apache Kerby as a test dependency. */
@NullMarked
package io.matriarch.harness.kerberos;

import org.jspecify.annotations.NullMarked;
