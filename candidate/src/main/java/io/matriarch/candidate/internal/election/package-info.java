/**
 * Leader election with leases and fencing tokens (CLIENT-20.1, CLIENT-20.3). {@code Campaign} is a state machine without threads or
 * sockets, and {@code Candidate} runs it on a session.
 */
@NullMarked
package io.matriarch.candidate.internal.election;

import org.jspecify.annotations.NullMarked;
