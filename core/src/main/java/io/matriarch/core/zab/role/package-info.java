/** Code shared by leaders and learners: the context, the clock, packet sending, request forwarding, snapshots and role exits. */
package io.matriarch.core.zab.role;
