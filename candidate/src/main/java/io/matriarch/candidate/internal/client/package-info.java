/** Creates ZooKeeper clients from the application's settings, and finds out why they cannot connect. */
@NullMarked
package io.matriarch.candidate.internal.client;

import org.jspecify.annotations.NullMarked;
