package io.matriarch.provision.check;

import io.matriarch.wire.text.Sizes;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The heap with which the server will run.
 *
 * @param bytes the maximum heap size
 * @param source where the size was found
 * @param loadBytes the heap in which the database must fit. It exceeds {@code bytes} if another way of starting the server gives it more
 */
public record ServerHeap(long bytes, String source, long loadBytes) {
    /** The source of a size that the user gave on the command line. */
    public static final String OPTION = "--heap";

    private static final Pattern SIZE = Pattern.compile("([0-9]{1,15})([kmgt]?)");
    private static final long MIN_BYTES = 8L << 20;

    /** Creates a heap of a known size. */
    public ServerHeap(long bytes, String source) {
        this(bytes, source, bytes);
    }

    /** Returns the heap of a server that is started with the options of this process. */
    public static ServerHeap ofThisProcess() {
        return new ServerHeap(Runtime.getRuntime().maxMemory(), "the JVM's default");
    }

    /** Parses a size as in {@code -Xmx}. Returns 0 if it is invalid or too small for a server. */
    public static long parse(String text) {
        Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            return 0;
        }
        long number = Long.parseLong(size.group(1));
        int shift = 10 * " kmgt".indexOf(size.group(2));
        return number > (Long.MAX_VALUE >> shift) || (number << shift) < MIN_BYTES ? 0 : number << shift;
    }

    @Override
    public String toString() {
        return Sizes.requiredMemory(bytes) + " (" + source + ")";
    }
}
