package io.matriarch.admin.leader;

import io.matriarch.candidate.internal.znode.ProcessIdentity;
import io.matriarch.candidate.internal.znode.SequenceNumber;
import io.matriarch.candidate.internal.znode.ZnodeNaming;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.zookeeper.data.Stat;
import tools.jackson.databind.node.ObjectNode;

/** The znode of one candidate. */
public record CandidateZnode(String path, Bytes data, Stat stat) {
    private static final int MAX_LABEL_BYTES = 60;

    public String name() {
        return ZnodePath.nameOf(path);
    }

    public long sequence() {
        return SequenceNumber.of(name());
    }

    public int priority() {
        return ZnodeNaming.priorityOf(name());
    }

    public Optional<ProcessIdentity> process() {
        return ProcessIdentity.inName(name());
    }

    /** Names the candidate by its process and its data, if that is short text. Without either, returns the name of the znode. */
    public String label() {
        String text = data.length() > MAX_LABEL_BYTES ? "" : new String(data.toByteArray(), StandardCharsets.UTF_8);
        String process = process().map(ProcessIdentity::toString).orElse("");
        if (text.isBlank() || text.chars().anyMatch(c -> Character.isISOControl(c) || c == 0xFFFD)) {
            return process.isEmpty() ? name() : process;
        }
        return process.isEmpty() || process.equals(text) ? text : text + " (" + process + ")";
    }

    /** Adds what the name says about the candidate. */
    public ObjectNode addIdentityTo(ObjectNode node) {
        return node.put("host", process().map(ProcessIdentity::host).orElse(null))
                .put("pid", process().map(ProcessIdentity::pid).orElse(null))
                .put(
                        "service",
                        process()
                                .map(ProcessIdentity::service)
                                .filter(name -> !name.isEmpty())
                                .orElse(null))
                .put("priority", priority());
    }
}
