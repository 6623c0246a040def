/**
 * Value types and codecs for every record that ZooKeeper servers and clients exchange or store. This package has the shared parts: the jute
 * primitives ({@link io.matriarch.wire.JuteReader}, {@link io.matriarch.wire.JuteWriter}), {@link io.matriarch.wire.Bytes}, ids, ACLs,
 * {@link io.matriarch.wire.Stat} and path validation.
 *
 * <p>Source: CLIENT-1, CLIENT-5, CLIENT-8 and CLIENT-9; ZAB-1. Uses the JDK only, and no clock, file, socket, thread or lock.
 */
@NullMarked
package io.matriarch.wire;

import org.jspecify.annotations.NullMarked;
