/**
 * Candidates of Curator, kazoo and Mesos's kind beside ours under one path, unmodified, on our servers and on Apache's
 * (CLIENT-20.3, CLIENT-20.4).
 */
package io.matriarch.compat.candidates;
