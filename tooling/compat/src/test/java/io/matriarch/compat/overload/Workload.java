package io.matriarch.compat.overload;

/** A group of similar clients. Implementations are records, whose components describe the load. */
interface Workload {
    /** Creates the znodes and sessions that must exist before the tree is filled, and returns the load itself. */
    Task prepare(ClientGroup group) throws Exception;

    /** Blocking work of a client. */
    interface Task {
        void run() throws Exception;
    }
}
