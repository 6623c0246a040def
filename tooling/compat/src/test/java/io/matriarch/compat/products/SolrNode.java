package io.matriarch.compat.products;

/** Runs one Solr node, given its home directory and port. Maven Central has Solr's embedded Jetty launcher, but not {@code bin/solr}. */
final class SolrNode {
    private SolrNode() {}

    public static void main(String[] arguments) throws ReflectiveOperationException {
        Class<?> runner = Class.forName("org.apache.solr.embedded.JettySolrRunner");
        Object node = runner.getConstructor(String.class, String.class, int.class)
                .newInstance(arguments[0], "/solr", Integer.parseInt(arguments[1]));
        runner.getMethod("start").invoke(node);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(node)));
    }

    /** Closes the node's session on SIGTERM, as {@code bin/solr stop} does. */
    private static void stop(Object node) {
        try {
            node.getClass().getMethod("stop").invoke(node);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot stop Solr", e);
        }
    }
}
