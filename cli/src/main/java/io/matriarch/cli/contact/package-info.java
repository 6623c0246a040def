/** The options with which commands connect to servers, and the socket files at which they listen. */
@NullMarked
package io.matriarch.cli.contact;

import org.jspecify.annotations.NullMarked;
