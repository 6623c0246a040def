package io.matriarch.admin.status;

import org.jspecify.annotations.Nullable;

/**
 * The product and release in a server's version string.
 *
 * @param product Matriarch or ZooKeeper, or null if the server did not report a version
 * @param release the release of that product, such as 0.1.0
 */
public record ServerRelease(@Nullable String product, String release) {
    public static final String UNKNOWN = "unknown";

    private static final String MATRIARCH = "Matriarch";
    private static final String INFIX = "-matriarch-";

    /** Parses a version. Matriarch's starts with the compatible ZooKeeper release, and ZooKeeper's ends with a commit hash. */
    public static ServerRelease of(String version) {
        int infixAt = version.indexOf(INFIX);
        if (infixAt >= 0) {
            return new ServerRelease(MATRIARCH, version.substring(infixAt + INFIX.length()));
        }
        // A server that is not serving and does not answer 'peer' can be either product.
        boolean isKnown = !version.isEmpty() && Character.isDigit(version.charAt(0));
        return new ServerRelease(isKnown ? "ZooKeeper" : null, version.split("-", 2)[0]);
    }

    /** Returns the text for the status table. */
    public String text() {
        if (product == null) {
            return UNKNOWN;
        }
        return MATRIARCH.equals(product) ? "matriarch " + release : release;
    }
}
