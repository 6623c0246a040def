/** Test keys and certificates, generated in process, because keytool takes a JVM start for each. */
@NullMarked
package io.matriarch.harness.tls;

import org.jspecify.annotations.NullMarked;
