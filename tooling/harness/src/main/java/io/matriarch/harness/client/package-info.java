/** A client that sends single frames of the client protocol, for tests that need full control of the connection. */
@NullMarked
package io.matriarch.harness.client;

import org.jspecify.annotations.NullMarked;
