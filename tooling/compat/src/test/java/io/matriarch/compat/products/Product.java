package io.matriarch.compat.products;

import java.util.List;
import java.util.Optional;

/** A cluster that elects its leader through the ensemble, and stores batches of records. */
interface Product {
    void start() throws Exception;

    /** Returns the name of the leading node, or nothing during an election. */
    Optional<String> leader() throws Exception;

    /** Returns after the product has acknowledged every record. */
    void write(String batch, List<String> records) throws Exception;

    List<String> read(String batch) throws Exception;

    /** Sends SIGKILL to a node, so that only the expiry of its session can start a failover. */
    void kill(String node);
}
