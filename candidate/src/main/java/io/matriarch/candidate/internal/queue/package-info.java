/** The persistent work queue. {@code QueueLayout} describes its znodes. */
@NullMarked
package io.matriarch.candidate.internal.queue;

import org.jspecify.annotations.NullMarked;
