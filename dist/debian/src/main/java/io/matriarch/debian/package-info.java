/** Build tools for the Debian package. */
package io.matriarch.debian;
