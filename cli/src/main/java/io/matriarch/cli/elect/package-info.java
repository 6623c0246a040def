/**
 * {@code matriarch elect} and {@code matriarch leader}: leader election for services written in any language. Start at {@code
 * ElectCommand}. May use: the candidate library, and a test kit server for {@code --embedded-server}.
 */
@NullMarked
package io.matriarch.cli.elect;

import org.jspecify.annotations.NullMarked;
