package io.matriarch.backup.history;

import io.matriarch.admin.report.SuggestedCommands;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.election.HostPort;
import io.matriarch.wire.text.Hex;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Builds the {@code matriarch restore} command that undoes an incident, quoted for a POSIX shell.
 */
record RestoreSuggestion(@Nullable Path source, @Nullable Path logDir, SuggestedCommands commands) {
    /** Takes the place of an unknown connect string. */
    static final String PLACEHOLDER = "HOST:PORT";

    String command(Incident incident) {
        List<String> words = new ArrayList<>(List.of("restore"));
        if (source != null) {
            words.addAll(List.of("--from", source.toAbsolutePath().toString()));
        }
        if (logDir != null) {
            words.addAll(List.of("--log-dir", logDir.toAbsolutePath().toString()));
        }
        words.addAll(List.of("--before", incident.first().zxid().toString(), "--path", incident.path()));
        if (!incident.moreSessions().isEmpty()) {
            String sessions = incident.moreSessions().stream().map(Hex::of).collect(Collectors.joining(","));
            return commands.line(words, "--deleted-until", incident.last(), "--more-sessions", sessions);
        }
        return incident.kind() == Incident.Kind.DELETION
                ? commands.line(words, "--deleted-until", incident.last())
                : commands.line(words, "--overwrite", "--written-until", incident.last());
    }

    /** Returns the client addresses in the text of {@code /zookeeper/config}; null if it has none. */
    static @Nullable String serversIn(String configuration) {
        List<String> addresses = new ArrayList<>();
        try {
            for (Member member : configuration.isBlank()
                    ? List.<Member>of()
                    : Configuration.parse(configuration).members().values()) {
                HostPort client = member.client() == null ? member.secureClient() : member.client();
                if (client != null) {
                    String host = client.host().matches("[0.:]+")
                            ? member.addresses().get(0).host()
                            : client.host();
                    // A server may list itself with a wildcard, which would name the operator's machine.
                    if (!host.matches("[0.:]+")) {
                        addresses.add(new HostPort(host, client.port()).toString());
                    }
                }
            }
        } catch (MalformedException e) {
            return null;
        }
        return addresses.isEmpty() ? null : String.join(",", addresses);
    }
}
