/**
 * The options and the output of {@code matriarch elect} and {@code matriarch leader}. The work is in {@code supervisor.elect} and {@code
 * admin.leader}. May also use a test kit server, for {@code --embedded-server}.
 */
@NullMarked
package io.matriarch.cli.elect;

import org.jspecify.annotations.NullMarked;
