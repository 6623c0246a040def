package io.matriarch.compat.overload;

import io.matriarch.harness.client.RejectedException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeoutException;

/** The result of one client or check. */
record Outcome(Status status, String detail) {
    static final Outcome SERVED = new Outcome(Status.SERVED, "");

    /** The kinds of results, from best to worst. */
    enum Status {
        SERVED,
        /** A healthy client was rejected or disconnected. That is a failure only if ZooKeeper serves the client. */
        LIMITED,
        FAILED
    }

    static Outcome failed(String detail) {
        return new Outcome(Status.FAILED, detail);
    }

    /** Classifies the exception that stopped a healthy client. */
    static Outcome of(Throwable failure) {
        if (failure instanceof RejectedException) {
            return new Outcome(Status.LIMITED, failure.getMessage());
        }
        if (failure instanceof SocketTimeoutException || failure instanceof TimeoutException) {
            return failed("no response before the deadline");
        }
        return failure instanceof IOException
                ? new Outcome(Status.LIMITED, "disconnected")
                : failed(failure.toString());
    }

    Outcome worse(Outcome other) {
        return other.status.compareTo(status) > 0 ? other : this;
    }
}
