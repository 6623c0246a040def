package io.matriarch.admin.batch;

import io.matriarch.admin.batch.RequestWindow.Response;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Reads the {@link ChildPage} of each path in a growing list, ahead of the caller. A window takes two round trips, or three if the server
 * has no partial listings. The stats come first, so that a window requests few names, or one long listing. A znode's error is reported
 * when the caller reaches it, and a lost connection at once.
 */
final class PageReader {
    private static final int MAX_NAMES = 1000;

    private final RequestWindow window;
    private final List<String> parents;

    /** The parents whose pages have not been requested. */
    private final Deque<Response<Stat>> stats = new ArrayDeque<>();

    private final Deque<Listing> listings = new ArrayDeque<>();
    private int nextStat;

    private record Listing(
            ChildPage.Request first, @Nullable Response<List<String>> all) {}

    /** The caller may append to {@code parents} between its calls. */
    PageReader(ZooKeeper client, List<String> parents) {
        this.window = new RequestWindow(client);
        this.parents = parents;
    }

    /** Returns the page of the next parent, as {@link ChildPage#first} would. */
    ChildPage next() throws KeeperException, InterruptedException {
        if (listings.isEmpty()) {
            sendWindow();
        }
        Listing listing = listings.remove();
        return listing.all != null
                ? ChildPage.ofAll(listing.all)
                : listing.first.await().orElseThrow();
    }

    private void sendWindow() throws KeeperException, InterruptedException {
        while (nextStat < parents.size() && stats.size() < RequestWindow.DEFAULT_REQUESTS) {
            stats.add(window.stat(parents.get(nextStat++)));
        }
        List<String> paths = new ArrayList<>();
        for (long names = 0; !stats.isEmpty(); ) {
            names += childCount(stats.element());
            if (names > MAX_NAMES && !paths.isEmpty()) {
                break;
            }
            paths.add(stats.remove().path);
        }
        List<ChildPage.Request> requests =
                paths.stream().map(path -> new ChildPage.Request(window, path)).toList();
        boolean[] needsAll = new boolean[paths.size()];
        for (int i = 0; i < paths.size(); i++) {
            needsAll[i] = requests.get(i).needsFullListing();
        }
        for (int i = 0; i < paths.size(); i++) {
            listings.add(new Listing(requests.get(i), needsAll[i] ? window.children(paths.get(i), false) : null));
        }
    }

    private static int childCount(Response<Stat> stat) throws KeeperException, InterruptedException {
        return stat.code() == Code.NONODE || stat.code() == Code.NOAUTH
                ? 0
                : stat.value().getNumChildren();
    }
}
