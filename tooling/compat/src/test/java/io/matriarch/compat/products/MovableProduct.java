package io.matriarch.compat.products;

import java.util.List;

/** A product that can run under continuous load, and whose nodes can have different connect strings. */
interface MovableProduct extends Product {
    /** Returns the znode below which each node has an ephemeral znode. */
    String registry();

    /** Shuts the last node down, and restarts it with another connect string. */
    void moveLastNode(String connectString) throws Exception;

    Load startLoad() throws Exception;

    /** A client that writes a few records per second. */
    interface Load extends AutoCloseable {
        /** Returns the records that the product has acknowledged so far. */
        List<String> acknowledged() throws Exception;

        /** Returns the records that the product has stored. Call it after {@link #close}. */
        List<String> stored() throws Exception;

        /** Stops writing. */
        @Override
        void close();
    }
}
