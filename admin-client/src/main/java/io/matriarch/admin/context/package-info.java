/** The settings that a tool takes from its caller: contexts, client configurations and the environment. */
@NullMarked
package io.matriarch.admin.context;

import org.jspecify.annotations.NullMarked;
