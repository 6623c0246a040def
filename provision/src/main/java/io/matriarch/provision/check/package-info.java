/**
 * Finds out how a server would interpret a zoo.cfg, without starting it. It also tests the limits and refusals in
 * docs/reference/compatibility.md.
 *
 * <p>May use: wire, core, storage, server, admin.
 */
@NullMarked
package io.matriarch.provision.check;

import org.jspecify.annotations.NullMarked;
