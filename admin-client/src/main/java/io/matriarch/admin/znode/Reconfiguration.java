package io.matriarch.admin.znode;

import io.matriarch.admin.batch.BatchClient;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * A change of the membership, with the arguments of ZooKeeper's reconfig. Each list is comma-separated.
 *
 * @param joining the lines of the servers to add or change
 * @param leaving the ids of the servers to remove
 * @param members the lines of the whole new membership, instead of {@code joining} and {@code leaving}
 * @param version the expected version of the configuration; -1 for any
 */
public record Reconfiguration(
        @Nullable String joining,
        @Nullable String leaving,
        @Nullable String members,
        long version) {
    /** Returns the committed configuration, and fills {@code stat}. */
    public byte[] apply(BatchClient client, Stat stat)
            throws ZnodeCommandException, KeeperException, InterruptedException {
        try {
            return client.reconfigure(joining, leaving, members, version, stat);
        } catch (KeeperException.BadArgumentsException e) {
            List<Member> added = added();
            if (added.stream().allMatch(Member::hasClientPort)) {
                throw e;
            }
            return addWithoutClientPort(client, added, stat);
        }
    }

    private List<Member> added() throws ZnodeCommandException {
        List<Member> added = new ArrayList<>();
        for (String line : items(joining)) {
            String[] halves = line.split("=", 2);
            try {
                added.add(Member.parse(idOf(halves[0]), halves[halves.length - 1].strip()));
            } catch (MalformedException | NumberFormatException e) {
                throw ZnodeCommandException.badArguments(
                        ZooDefs.CONFIG_NODE,
                        "'" + line + "' is invalid; expected server.ID=HOST:PORT:PORT[:ROLE][;CLIENT_PORT]");
            }
        }
        return added;
    }

    /** Compat: servers accept a line without a client port only as part of a whole membership (CLIENT-15). */
    private byte[] addWithoutClientPort(BatchClient client, List<Member> added, Stat stat)
            throws ZnodeCommandException, KeeperException, InterruptedException {
        Configuration current = Configuration.parse(new String(client.getConfig(false, stat), StandardCharsets.UTF_8));
        if (current.groups() != null) {
            throw ZnodeCommandException.badArguments(
                    ZooDefs.CONFIG_NODE, "the ensemble has groups, so give all members with -members or -file");
        }
        boolean isPortOptional = current.members().values().stream().anyMatch(member -> !member.hasClientPort());
        Map<ServerId, Member> next = new TreeMap<>(current.members());
        items(leaving).forEach(id -> next.remove(idOf(id)));
        for (Member member : added) {
            Member before = next.put(member.sid(), member);
            if (!member.hasClientPort() && (!isPortOptional || (before != null && before.hasClientPort()))) {
                throw ZnodeCommandException.badArguments(
                        ZooDefs.CONFIG_NODE,
                        "the line of server " + member.sid()
                                + " needs a client port, as in HOST:2888:3888;2181. To remove or omit the port, give the lines"
                                + " of all members with -members");
            }
        }
        String lines = next.values().stream()
                .map(member -> "server." + member.sid() + "=" + member.text())
                .collect(Collectors.joining(","));
        // The version keeps a concurrent change from being undone.
        return client.reconfigure(null, null, lines, version == -1 ? current.version() : version, stat);
    }

    private static List<String> items(@Nullable String list) {
        return list == null
                ? List.of()
                : Stream.of(list.split(",", -1)).filter(item -> !item.isBlank()).toList();
    }

    private static ServerId idOf(String key) {
        return new ServerId(
                Long.parseLong(key.substring(key.lastIndexOf('.') + 1).strip()));
    }
}
