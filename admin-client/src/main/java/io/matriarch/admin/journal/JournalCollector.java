package io.matriarch.admin.journal;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.EnsembleDiscovery;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.core.quorum.Configuration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Collects one journal per server, from running servers and from data directories. */
public final class JournalCollector {
    private final BiConsumer<String, String> problems;
    private boolean hasSkipped;

    /** {@code problems} receives each source that is skipped, and the reason. */
    public JournalCollector(BiConsumer<String, String> problems) {
        this.problems = problems;
    }

    /** Reads the journals of the {@code named} servers, of the other members of their ensemble, and in {@code dataDirs}. */
    public List<Journal> collect(Network network, List<Address> named, List<Path> dataDirs) {
        List<Journal> journals = new ArrayList<>();

        List<Address> addresses = new ArrayList<>(EnsembleDiscovery.distinctServers(network, named));
        addresses.addAll(EnsembleDiscovery.otherMatriarchMembers(network, named));
        for (Address server : addresses) {
            try {
                add(journals, Journal.read(FourLetterWord.send(network, server, "jrnl"), server.toString()));
            } catch (IOException e) {
                hasSkipped = true;
                String why = String.valueOf(e.getMessage());
                String own = server + " ";
                problems.accept(
                        server.toString(),
                        why.startsWith(own) ? why.substring(own.length()) : "returned no journal: " + why);
            }
        }
        for (Path dataDir : dataDirs) {
            try {
                add(journals, Journal.inDirectory(dataDir));
            } catch (IOException e) {
                hasSkipped = true;
                problems.accept(dataDir.toString(), String.valueOf(e.getMessage()));
            }
        }
        return journals;
    }

    /** Returns whether {@link #collect} has read every source, and the {@code journals} cover the ensemble of the {@code named} servers. */
    public boolean isComplete(List<Journal> journals, Network network, List<Address> named) {
        if (hasSkipped) {
            return false;
        }
        Map<Address, @Nullable Long> addresses = new LinkedHashMap<>();
        named.forEach(address -> addresses.put(address, null));
        Configuration members = EnsembleReport.of(network, addresses).configuration();
        return members == null
                || members.participants().stream()
                        .allMatch(sid -> journals.stream().anyMatch(journal -> journal.sid() == sid.value()));
    }

    private void add(List<Journal> journals, Journal journal) {
        boolean isDuplicate = journals.stream().anyMatch(other -> other.sid() == journal.sid());
        if (isDuplicate) {
            problems.accept(journal.source(), "is a duplicate of server " + journal.sid() + " and is ignored");
        } else {
            journals.add(journal);
        }
    }
}
