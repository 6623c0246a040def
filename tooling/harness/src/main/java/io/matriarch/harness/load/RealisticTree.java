package io.matriarch.harness.load;

import java.util.ArrayList;
import java.util.List;

/**
 * Generates a realistic tree. Paths have 115 characters and data has 46 bytes on average, and the last path component has 24 characters.
 * One parent holds a tenth of all znodes, and many parents have two dozen children.
 * @param clients the number of clients that create the tree together
 */
public record RealisticTree(int clients) implements RequestGenerator {
    /** The number of znodes per request. */
    public static final int EACH = 250;

    private static final String TOP = "/warehouse/tables/shard-0001/events_by_customers/replicas/server-1";
    private static final int NAME_CHARACTERS = 24;
    private static final String LARGE_PARENT = child(TOP, "log", 0);
    private static final int FAMILY = 25;
    private static final int MEAN_BYTES = 46;

    /** Creates the common ancestors of all znodes. Must be sent first. */
    public static RequestGenerator top() {
        List<String> paths = new ArrayList<>();
        for (int end = LARGE_PARENT.length(); end > 0; end = LARGE_PARENT.lastIndexOf('/', end - 1)) {
            paths.add(0, LARGE_PARENT.substring(0, end));
        }
        return (client, number) -> Frames.createAll(paths, new byte[0]);
    }

    @Override
    public byte[] frame(int client, long number) {
        long request = number * clients + client;
        return Frames.createAll(paths(request), new byte[dataBytes(request)]);
    }

    static int dataBytes(long request) {
        return (int) (request % (2 * MEAN_BYTES + 1));
    }

    /** The znodes of one request, parents first. */
    static List<String> paths(long request) {
        List<String> paths = new ArrayList<>();
        String parent = LARGE_PARENT;
        for (long znode = request * EACH; paths.size() < EACH; znode++) {
            if (request % 10 != 0 && znode % FAMILY == 0) {
                parent = child(TOP, "part", znode);
                paths.add(parent);
            } else {
                paths.add(child(parent, "block", znode));
            }
        }
        return paths;
    }

    private static String child(String parent, String kind, long number) {
        String digits = Long.toString(number);
        return parent + "/" + kind + "0".repeat(NAME_CHARACTERS - kind.length() - digits.length()) + digits;
    }
}
