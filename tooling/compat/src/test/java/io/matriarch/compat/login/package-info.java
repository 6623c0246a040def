/** Clients that prove who they are, to our server and to Apache's, with the same outcome (CLIENT-11, SURFACE-8). */
@NullMarked
package io.matriarch.compat.login;

import org.jspecify.annotations.NullMarked;
