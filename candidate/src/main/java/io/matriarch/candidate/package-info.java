/**
 * Leader election and coordination recipes for clients. Each candidate creates an ephemeral sequential znode under one path. The lowest
 * leads, and each other candidate watches its predecessor. Start with {@link io.matriarch.candidate.Candidacy} or {@link
 * io.matriarch.candidate.ElectionSession}. The election rules are in {@code Campaign}, a state machine without threads or sockets.
 *
 * <p>Specification: the election recipe (CLIENT-20.1) and its failure cases (CLIENT-20.3). Depends only on ZooKeeper's client and the JDK,
 * so it also works with ZooKeeper servers.
 */
@NullMarked
package io.matriarch.candidate;

import org.jspecify.annotations.NullMarked;
