package io.matriarch.admin.discovery;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.MemberLocator.Location;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.core.quorum.MemberAddress;
import io.matriarch.wire.ServerId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds and queries the members of an ensemble, starting from the addresses that the user gave. It remembers the membership and the
 * addresses between queries, so that it keeps working after the given servers have failed. This class is not thread-safe.
 */
public final class EnsembleDiscovery {
    /** Limits how often a discovered server can replace the membership with a newer one in one query. */
    private static final int MAX_ROUNDS = 3;

    private final Network network;
    private final ServerQuery query;
    private final boolean isSecure;
    private final Map<Address, @Nullable Long> named;

    /** The servers at the {@link #named} addresses, as of the last query. */
    private Map<Address, @Nullable Long> given;
    /** The addresses at which other members have responded, with their ids. */
    private final Map<Address, Long> discovered = new LinkedHashMap<>();
    /** Assumed addresses that proved wrong. They are not contacted again while the ensemble is serving. */
    private final Set<Address> disproved = new HashSet<>();

    /** The addresses of a name that the last query has found to be no further server. */
    private final Set<Address> redundant = new HashSet<>();

    /** The addresses of a responding name that were silent in the last query, and that no member accounts for. */
    private final List<Address> silentAliases = new ArrayList<>();

    /** The views that sessions have read during the current query, so that each server gets one session. */
    private final Map<Address, OwnView> views = new ConcurrentHashMap<>();

    /** For each pair of addresses that was tested, whether it leads to one standalone server. */
    private final Map<List<Address>, Boolean> standalonePairs = new HashMap<>();

    private final @Nullable Configuration configured;

    private @Nullable Configuration membership;

    /**
     * Creates a discovery without contacting a server.
     *
     * @param servers the client addresses, each with its server id if known
     */
    public EnsembleDiscovery(Network network, Map<Address, @Nullable Long> servers) {
        this(network, servers, null);
    }

    /** Creates a discovery that uses the membership {@code configured} if the serving servers report none, as before ZooKeeper 3.5. */
    public EnsembleDiscovery(
            Network network, Map<Address, @Nullable Long> servers, @Nullable Configuration configured) {
        this.configured = configured;
        this.query = new ServerQuery(network);
        this.isSecure = network.access().isSecure();
        this.network = network;
        this.named = new LinkedHashMap<>(servers);
        this.given = new LinkedHashMap<>(servers);
    }

    /** Replaces each name for several servers with those that respond, each once. A name stays if none of them responds. */
    public static List<Address> distinctServers(Network network, List<Address> servers) {
        List<Address> expanded = network.serversAt(servers);
        if (expanded.stream().allMatch(server -> server.selected() == null)) {
            return expanded;
        }
        List<ServerReport> reports = report(network, servers);
        List<Address> distinct = new ArrayList<>();
        for (Address name : new LinkedHashSet<>(servers)) {
            List<Address> behind = reports.stream()
                    .filter(server ->
                            server.failure() == null && server.address().named().equals(name))
                    .map(ServerReport::address)
                    .toList();
            distinct.addAll(behind.isEmpty() ? List.of(name) : behind);
        }
        return distinct;
    }

    /** Returns the addresses of the responding Matriarch members that are not in {@code servers}. */
    public static List<Address> otherMatriarchMembers(Network network, List<Address> servers) {
        return others(network, servers).stream()
                .filter(server -> server.standing() != null)
                .map(ServerReport::address)
                .toList();
    }

    /** Returns {@code servers}, followed by the addresses of the other members that are serving. */
    public static List<Address> withServingMembers(Network network, List<Address> servers) {
        List<Address> all = new ArrayList<>(distinctServers(network, servers));
        others(network, servers).stream().filter(ServerReport::isServing).forEach(server -> all.add(server.address()));
        return all;
    }

    private static List<ServerReport> others(Network network, List<Address> servers) {
        return report(network, servers).stream()
                .filter(server -> server.failure() == null
                        && !servers.contains(server.address().named()))
                .toList();
    }

    private static List<ServerReport> report(Network network, List<Address> servers) {
        Map<Address, @Nullable Long> addresses = new LinkedHashMap<>();
        servers.forEach(server -> addresses.put(server, null));
        return EnsembleReport.of(network, addresses).servers();
    }

    /** Returns the given addresses, followed by those of the other members that have responded. */
    public List<Address> addresses() {
        List<Address> addresses = new ArrayList<>(given.keySet());
        addresses.removeAll(redundant);
        addresses.addAll(discovered.keySet());
        return List.copyOf(addresses);
    }

    /** Returns the silent addresses that the last report omits. They are further servers only if the membership is wrong. */
    List<Address> silentAliases() {
        return List.copyOf(silentAliases);
    }

    /** Queries the ensemble. Blocks until the slowest query completes. */
    public EnsembleReport report() {
        resolveNames();
        views.clear();
        silentAliases.clear();
        Map<Address, @Nullable Long> known = new LinkedHashMap<>(given);
        known.putAll(discovered);
        List<ServerReport> servers = queryAll(known);
        Configuration members = ServerQuery.members(servers);
        if (members == null && servers.stream().noneMatch(ServerReport::isStandalone)) {
            members = membership; // ZooKeeper servers provide no membership during an outage
        }
        if (members == null && servers.stream().anyMatch(server -> server.isServing() && !server.isStandalone())) {
            members = configured;
        }
        for (int round = 0; members != null && round < MAX_ROUNDS; round++) {
            forgetChangedMembers(members, servers);
            identify(members, servers);
            removeSilentAliases(members, servers);
            servers.addAll(findOthers(members, servers));
            Configuration better = betterThan(members, servers);
            if (better == null) {
                break;
            }
            members = better;
        }
        if (members != null) {
            nameLast(members, servers);
        }
        if (servers.stream().anyMatch(server -> server.failure() == null && !known.containsKey(server.address()))) {
            refresh(servers);
        }
        removeStandaloneAliases(servers);
        remember(servers);
        if (members != null) {
            restoreOwnNames(members, servers);
        }
        servers.sort(Comparator.comparing(ServerReport::sid, Comparator.nullsLast(Comparator.naturalOrder())));
        return new EnsembleReport(List.copyOf(servers), members);
    }

    /** Returns a newer membership, or the leader's if its file has other voters than that of the first server. Otherwise null. */
    private static @Nullable Configuration betterThan(Configuration members, List<ServerReport> servers) {
        Configuration newest = ServerQuery.newest(servers);
        if (newest != null && newest.version() > members.version()) {
            return newest;
        }
        ServerReport leader = new EnsembleReport(servers, members).leader();
        Configuration leaders = leader == null ? null : leader.view().members();
        return leaders != null && leaders.version() >= members.version() && !OwnView.haveSameVoters(leaders, members)
                ? leaders
                : null;
    }

    /** The addresses behind a name change while a command runs. A name that comes with a server id is that one server. */
    private void resolveNames() {
        List<Address> servers = network.serversAt(
                named.keySet().stream().filter(name -> named.get(name) == null).toList());
        Map<Address, @Nullable Long> current = new LinkedHashMap<>();
        for (Address name : named.keySet()) {
            List<Address> behind = servers.stream()
                    .filter(server -> server.named().equals(name))
                    .toList();
            for (Address server : behind.isEmpty() ? List.of(name) : behind) {
                current.put(server, given.getOrDefault(server, named.get(name)));
            }
        }
        given = current;
    }

    /** Drops the addresses of a responding name that are down and belong to no further member, as on a host with several interfaces. */
    private void removeSilentAliases(Configuration members, List<ServerReport> servers) {
        List<ServerReport> responding =
                servers.stream().filter(server -> server.failure() == null).toList();
        List<ServerReport> aliases = servers.stream()
                .filter(server -> server.failure() != null
                        && responding.stream()
                                .anyMatch(other -> sharesName(server, other)
                                        && (server.sid() == null || Objects.equals(server.sid(), other.sid()))))
                .toList();
        servers.removeAll(aliases);
        aliases.stream()
                .filter(alias -> alias.sid() == null
                        && responding.stream()
                                .noneMatch(other -> sharesName(alias, other) && hasOwnName(members, other)))
                .forEach(alias -> silentAliases.add(alias.address()));
    }

    /** Keeps one report of each standalone server, and drops the addresses of its name that are down. */
    private void removeStandaloneAliases(List<ServerReport> servers) {
        for (int i = 0; i < servers.size(); i++) {
            ServerReport server = servers.get(i);
            if (server.isStandalone()) {
                List<ServerReport> later = servers.subList(i + 1, servers.size());
                later.replaceAll(other -> other.isStandalone() ? testPair(server, other) : other);
                later.removeIf(other -> standalonePairs.getOrDefault(List.of(server.address(), other.address()), false)
                        && other.isStandalone());
            }
        }
        List<ServerReport> standalone =
                servers.stream().filter(ServerReport::isStandalone).toList();
        servers.removeIf(other -> other.failure() != null
                && !other.isUnreadable()
                && standalone.stream().anyMatch(server -> sharesName(server, other)));
    }

    /** Fills in {@link #standalonePairs}. Returns {@code other}, as unreadable if the test failed. The next query then repeats it. */
    private ServerReport testPair(ServerReport one, ServerReport other) {
        List<Address> pair = List.of(one.address(), other.address());
        try {
            if (!standalonePairs.containsKey(pair)) {
                standalonePairs.put(pair, query.isOneStandaloneServer(one.address(), other.address()));
            }
            return other;
        } catch (IOException | CannotVerifyException e) {
            String reason = "cannot check whether it is the same server as " + one.address() + ": " + e.getMessage();
            return ServerReport.unreachable(other.address(), other.sid(), QueryFailure.unreadable(reason));
        }
    }

    private static boolean sharesName(ServerReport one, ServerReport other) {
        return !one.address().equals(other.address())
                && one.address().named().equals(other.address().named());
    }

    /** Users know a server by the name in its own server line. */
    private static void restoreOwnNames(Configuration members, List<ServerReport> servers) {
        servers.replaceAll(server ->
                hasOwnName(members, server) ? server.identified(server.address().named(), server.sid()) : server);
    }

    /** Returns whether the server was queried at the host in its own server line. That is one server, however many addresses it has. */
    private static boolean hasOwnName(Configuration members, ServerReport server) {
        Long sid = server.sid();
        Member member = sid == null ? null : members.member(new ServerId(sid));
        String host = server.address().named().host();
        return member != null
                && member.addresses().stream().anyMatch(own -> own.host().equalsIgnoreCase(host));
    }

    private List<ServerReport> queryAll(Map<Address, @Nullable Long> addresses) {
        List<ServerReport> reports =
                inParallel(List.copyOf(addresses.keySet()), address -> query.report(address, addresses.get(address)));
        // Sessions are transactions, so they wait until all zxids have been read.
        List<ServerReport> servers = inParallel(reports, this::withView);
        removeDuplicates(servers);
        return servers;
    }

    private ServerReport withView(ServerReport server) {
        if (server.standing() != null || !server.isServing() || server.isStandalone()) {
            return server;
        }
        OwnView known = views.get(server.address());
        OwnView view = known != null ? known : query.readView(server.address());
        views.put(server.address(), view);
        return server.withView(view);
    }

    /** Gives each server its own daemon thread, so that an unresponsive server does not delay the others. */
    private static <T> List<ServerReport> inParallel(List<T> servers, Function<T, ServerReport> step) {
        List<CompletableFuture<ServerReport>> running = servers.stream()
                .map(server -> CompletableFuture.supplyAsync(
                        () -> step.apply(server),
                        task -> Thread.ofPlatform()
                                .name("matriarch-ask")
                                .daemon()
                                .start(task)))
                .toList();
        return running.stream().map(CompletableFuture::join).collect(Collectors.toCollection(ArrayList::new));
    }

    /** Queries the responding servers again, all at once. Comparing zxids from different rounds would show a lag that does not exist. */
    private void refresh(List<ServerReport> servers) {
        Map<Address, @Nullable Long> responding = new LinkedHashMap<>();
        servers.stream()
                .filter(server -> server.failure() == null)
                .forEach(server -> responding.put(server.address(), server.sid()));
        servers.removeIf(server -> server.failure() == null);
        servers.addAll(queryAll(responding));
    }

    /** Keeps one report of a server that responded at several addresses. */
    private static void removeDuplicates(List<ServerReport> servers) {
        for (int i = 0; i < servers.size(); i++) {
            servers.subList(i + 1, servers.size()).removeIf(servers.get(i)::isSameServer);
        }
    }

    /** Drops the discovered servers that a reconfiguration has removed or moved. */
    private void forgetChangedMembers(Configuration members, List<ServerReport> servers) {
        Configuration before = membership;
        membership = members;
        if (before == null || before.version() == members.version()) {
            return;
        }
        disproved.clear();
        servers.removeIf(server -> {
            if (given.containsKey(server.address())) {
                return false;
            }
            ServerId sid = new ServerId(Objects.requireNonNull(server.sid()));
            return !Objects.equals(before.member(sid), members.member(sid));
        });
    }

    /** Fills in the ids of the servers that are down or do not report their id. */
    private void identify(Configuration members, List<ServerReport> servers) {
        MemberLocator locator = new MemberLocator(members, servers, isSecure);
        for (int i = 0; i < servers.size(); i++) {
            ServerReport server = servers.get(i);
            if (server.sid() != null || server.isStandalone()) {
                continue;
            }
            Member declaring = locator.declaring(server.address());
            ServerQuery.Identity identity =
                    declaring == null && server.isServing() ? ServerQuery.identity(server) : null;
            Member member = declaring != null ? declaring : locator.onHostOf(server.address());
            if (identity != null) {
                servers.set(i, server.withSid(identity.sid()));
            } else if (member != null && !has(servers, member)) {
                servers.set(i, server.withSid(member.sid().value()));
            }
        }
        removeDuplicates(servers);
    }

    /** Queries the members that are missing from {@code servers}. */
    private List<ServerReport> findOthers(Configuration members, List<ServerReport> servers) {
        boolean isServing = servers.stream().anyMatch(ServerReport::isServing);
        if (!isServing) {
            disproved.clear();
        }
        MemberLocator locator = new MemberLocator(members, servers, isSecure);
        Map<Address, @Nullable Long> missing = new LinkedHashMap<>();
        Set<Address> assumed = new HashSet<>();
        for (Member member : members.members().values()) {
            Location location = has(servers, member) ? null : locator.locate(member);
            if (location != null
                    && !disproved.contains(location.address())
                    && servers.stream().noneMatch(server -> locator.isSame(server.address(), location.address()))) {
                missing.put(location.address(), member.sid().value());
                if (location.isAssumed()) {
                    assumed.add(location.address());
                }
            }
        }
        List<ServerReport> found = queryAll(missing);
        found.replaceAll(server -> {
            long sid = Objects.requireNonNull(missing.get(server.address()));
            return server.failure() != null || isMember(server, sid, members, assumed.contains(server.address()))
                    ? server
                    : ServerReport.unreachable(
                            server.address(),
                            sid,
                            QueryFailure.unreadable("another server responds at " + server.address()));
        });
        // A serving ensemble has a second running member. If none responds, the assumed port is wrong.
        long responding = countResponding(servers) + countResponding(found);
        boolean isPortDoubtful = isServing && responding < 2;
        // A given address that is down and has no id may belong to the same member.
        boolean mayBeDuplicate = servers.stream().anyMatch(server -> server.sid() == null && server.failure() != null);
        List<ServerReport> others = new ArrayList<>();
        for (ServerReport server : found) {
            if (server.failure() == null || !assumed.contains(server.address())) {
                others.add(server);
            } else if (isPortDoubtful) {
                disproved.add(server.address());
            } else if (!mayBeDuplicate) {
                // Even a refused connection proves nothing about a server that may use another port.
                String failure = server.failure() + " (assuming the client address " + server.address() + ")";
                others.add(ServerReport.unreachable(server.address(), server.sid(), QueryFailure.unreadable(failure)));
            }
        }
        return others;
    }

    private static long countResponding(List<ServerReport> servers) {
        return servers.stream().filter(server -> server.failure() == null).count();
    }

    /** Returns false if the server is standalone, has another id or belongs to another ensemble. */
    private static boolean isMember(ServerReport server, long sid, Configuration members, boolean isAssumed) {
        if (server.isStandalone() || !Long.valueOf(sid).equals(server.sid())) {
            return false;
        }
        ServerQuery.Identity identity = isAssumed ? ServerQuery.identity(server) : null;
        return identity == null
                || (identity.sid() == sid
                        && quorumPorts(identity.members(), sid).equals(quorumPorts(members, sid)));
    }

    /** Two ensembles on one host differ in their quorum ports. Hosts are not comparable: a server may list itself as 0.0.0.0. */
    private static List<Integer> quorumPorts(Configuration members, long sid) {
        Member member = members.member(new ServerId(sid));
        return member == null
                ? List.of()
                : member.addresses().stream().map(MemberAddress::quorumPort).toList();
    }

    /** If exactly one server has no id and exactly one id is unassigned, assigns that id to the server. */
    private static void nameLast(Configuration members, List<ServerReport> servers) {
        List<Member> free = members.members().values().stream()
                .filter(member -> !has(servers, member))
                .toList();
        List<ServerReport> unnamed = servers.stream()
                .filter(server -> server.sid() == null && !server.isStandalone())
                .toList();
        if (free.size() == 1 && unnamed.size() == 1) {
            servers.set(
                    servers.indexOf(unnamed.get(0)),
                    unnamed.get(0).withSid(free.get(0).sid().value()));
        }
    }

    private void remember(List<ServerReport> servers) {
        redundant.clear();
        given.keySet().stream().filter(address -> address.selected() != null).forEach(redundant::add);
        servers.forEach(server -> redundant.remove(server.address()));
        discovered
                .keySet()
                .retainAll(servers.stream().map(ServerReport::address).toList());
        for (ServerReport server : servers) {
            Long sid = server.sid();
            if (sid != null && given.containsKey(server.address())) {
                given.put(server.address(), sid);
            } else if (sid != null && (server.isServing() || server.standing() != null)) {
                discovered.put(server.address(), sid);
            }
        }
    }

    private static boolean has(List<ServerReport> servers, Member member) {
        return servers.stream()
                .anyMatch(server -> Long.valueOf(member.sid().value()).equals(server.sid()));
    }
}
