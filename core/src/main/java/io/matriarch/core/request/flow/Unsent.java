package io.matriarch.core.request.flow;

/** An entry in the queue of a connection's output: a response, or a run of watch events. */
sealed interface Unsent permits UnsentReply, EventLog.Run {}
