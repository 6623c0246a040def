package io.matriarch.server.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Closes a random share of the client connections. It works in slices, so that the event loop keeps serving the other clients. */
final class ConnectionShedder implements Runnable {
    private static final int SLICE_CONNECTIONS = 128;

    private final Iterator<ClientLink> chosen;
    private final Executor nextTurn;
    private final CompletableFuture<Integer> result = new CompletableFuture<>();
    private int closed;

    private ConnectionShedder(Iterator<ClientLink> chosen, Executor nextTurn) {
        this.chosen = chosen;
        this.nextTurn = nextTurn;
    }

    /** Returns the number of connections that were closed. Call it on the event loop. */
    static CompletableFuture<Integer> shed(List<ClientLink> all, int percentage, Executor nextTurn) {
        List<ClientLink> open = new ArrayList<>(all);
        open.removeIf(link -> !link.canBeShed());
        Random random = new Random();
        Collections.shuffle(open, random);
        // Deviation: ZooKeeper decides for each connection separately, so its share varies. Random rounding keeps the
        // same average.
        int share = (open.size() * percentage + random.nextInt(100)) / 100;
        ConnectionShedder shedder = new ConnectionShedder(open.subList(0, share).iterator(), nextTurn);
        shedder.run();
        return shedder.result;
    }

    @Override
    public void run() {
        for (int i = 0; i < SLICE_CONNECTIONS && chosen.hasNext(); i++) {
            ClientLink link = chosen.next();
            if (link.canBeShed()) {
                link.shed();
                closed++;
            }
        }
        if (chosen.hasNext()) {
            nextTurn.execute(this);
        } else {
            result.complete(closed);
        }
    }
}
