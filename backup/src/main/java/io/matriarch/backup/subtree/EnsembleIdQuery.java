package io.matriarch.backup.subtree;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import io.matriarch.wire.EnsembleId;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the ID of a running ensemble with the four-letter word {@code peer}. */
public final class EnsembleIdQuery {
    /** Matches the JSON of a member and the text of a standalone server. */
    private static final Pattern ID = Pattern.compile("ensembleId\"?: ?\"?([0-9a-f]{16})");

    private EnsembleIdQuery() {}

    /** Returns the first ID that a server reports. Without one, calls {@code onDenied} if a server has refused the word. */
    public static EnsembleId send(Network network, List<Address> servers, Runnable onDenied) {
        boolean isDenied = false;
        for (Address server : network.serversAt(servers)) {
            try {
                Matcher id = ID.matcher(FourLetterWord.send(network, server, "peer"));
                if (id.find()) {
                    return new EnsembleId(Long.parseUnsignedLong(id.group(1), 16));
                }
            } catch (FourLetterWord.NotAllowedException e) {
                isDenied = true;
            } catch (IOException e) {
                // The server is down.
            }
        }
        if (isDenied) {
            onDenied.run();
        }
        return EnsembleId.NONE;
    }
}
