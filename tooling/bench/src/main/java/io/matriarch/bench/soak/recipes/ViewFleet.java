package io.matriarch.bench.soak.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

/**
 * A fleet whose recipe maintains or mirrors znodes. A challenge has two steps. First the recipe must settle by itself, because a write
 * could repair it by accident. Then a new value is written, and must become visible everywhere.
 */
abstract class ViewFleet extends Fleet {
    private final Map<Integer, String> views = new ConcurrentHashMap<>();

    /** The value written since the challenge, or null. Used only by the checker's thread, like {@link #writes}. */
    private @Nullable String written;

    private int writes;

    ViewFleet(Context context) {
        super(context);
    }

    /** Returns what the recipe has yet to repair or notice. */
    abstract List<String> unsettled() throws KeeperException, InterruptedException;

    abstract void write(String value) throws KeeperException, InterruptedException;

    /** Returns where the value is not visible yet. */
    abstract List<String> unseen(String value) throws KeeperException, InterruptedException;

    @Override
    final List<String> required() {
        return List.of();
    }

    @Override
    public final synchronized void challenge(boolean isRollCall) {
        super.challenge(isRollCall);
        written = null;
    }

    @Override
    public final List<String> missing() throws InterruptedException {
        try {
            if (written == null) {
                List<String> unsettled = unsettled();
                if (!unsettled.isEmpty()) {
                    return unsettled;
                }
                String value = "v" + ++writes;
                write(value);
                written = value;
            }
            return unseen(written);
        } catch (KeeperException e) {
            return List.of("the operator's request failed: " + e.getMessage());
        }
    }

    /** Records what the listener of an instance was last told. */
    final void sees(Instance instance, Object view) {
        views.put(instance.number(), view.toString());
    }

    /** Returns the instances whose view differs from this one. */
    final List<String> notSeeing(Object expected) {
        return instances.stream()
                .filter(instance -> !expected.toString().equals(views.get(instance.number())))
                .map(instance -> instance + " sees " + views.get(instance.number()) + " instead of " + expected)
                .toList();
    }

    /** Returns a complaint unless the znode has exactly this many children. */
    final List<String> unlessChildren(String parent, int count) throws KeeperException, InterruptedException {
        int actual = context.operator().children(parent).size();
        return actual == count ? List.of() : List.of(parent + " has " + actual + " children instead of " + count);
    }

    /** Returns the sorted list of "NUMBER=value" for all instances. */
    final List<String> everyInstanceWith(String value) {
        return instances.stream()
                .map(one -> one.number() + "=" + value)
                .sorted()
                .toList();
    }

    static String text(byte[] content) {
        return new String(content, UTF_8);
    }
}
