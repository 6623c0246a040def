package io.matriarch.compat.verdicts;

import io.matriarch.compat.parity.Mistake;
import io.matriarch.compat.parity.OperatorEvent;
import io.matriarch.compat.parity.ProtectedZnode;
import io.matriarch.compat.parity.ServerHost;
import io.matriarch.compat.parity.TrialEnsemble;
import io.matriarch.compat.verdicts.EnsembleFacts.Condition;
import io.matriarch.compat.verdicts.EnsembleFacts.Data;
import io.matriarch.compat.verdicts.EnsembleFacts.Leadership;
import io.matriarch.compat.verdicts.EnsembleFacts.Member;
import io.matriarch.harness.client.RawSession;
import io.matriarch.harness.client.Writes;
import io.matriarch.harness.ensemble.ServerStatus;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Establishes the facts, from the state of the hosts and with ZooKeeper's client protocol. It connects from another address than the
 * operator and the load, so that their connection limit does not apply to it.
 */
final class EnsembleProbe {
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final int SESSION_MILLIS = 10_000;

    private final TrialEnsemble ensemble;

    /** A response to {@code srvr}. The condition is SERVING for any server with a status. */
    private record Glance(ServerHost host, Condition condition, Optional<ServerStatus> status) {
        boolean hasMode(String mode) {
            return status.filter(known -> known.mode().equals(mode)).isPresent();
        }
    }

    EnsembleProbe(TrialEnsemble ensemble) {
        this.ensemble = ensemble;
    }

    /** Observes an ensemble in which no event runs. A member shares the data of the others if it returns what was written at one. */
    EnsembleFacts observe() {
        List<Glance> glances = ensemble.members().stream().map(this::glance).toList();
        String token = UUID.randomUUID().toString();
        boolean isWritten = glances.stream()
                .filter(glance -> glance.status().isPresent())
                .map(Glance::host)
                .min(Comparator.comparingInt(host -> ensemble.mistakes(host).size()))
                .filter(host -> write(host, token))
                .isPresent();
        List<Member> members = new ArrayList<>();
        Optional<Leadership> leadership = Optional.empty();
        for (Glance glance : glances) {
            ServerHost host = glance.host();
            Condition condition = glance.condition();
            if (condition == Condition.SERVING || condition == Condition.NOT_VOTING) {
                condition = isWritten ? confirm(condition, host, token) : Condition.UNCERTAIN;
            }
            if (condition == Condition.SERVING && glance.hasMode("leader")) {
                leadership = glance.status().map(status -> new Leadership(host.id(), status.zxid() >>> Integer.SIZE));
            }
            boolean isRefusing = ensemble.mistakes(host).contains(Mistake.CONNECTION_LIMIT) && refusesOperator(host);
            members.add(new Member(host.id(), isVoter(host), condition, isRefusing));
        }
        return new EnsembleFacts(members, leadership, data(members), mistakes());
    }

    /**
     * Starts to observe an ensemble while a step runs. The result returns the facts from now until it is called. A response proves
     * little here, because the next event can change it twice.
     *
     * @param earlier the state of the data before the step
     */
    Supplier<EnsembleFacts> observeDuring(List<OperatorEvent> step, Data earlier) {
        Data data = earlier == Data.EQUAL && step.stream().noneMatch(OperatorEvent::changesDisks)
                ? Data.EQUAL
                : Data.UNCERTAIN;
        List<ServerHost> hosts = step.stream().anyMatch(OperatorEvent::changesMembers) ? List.of() : ensemble.members();
        long cutNanos = System.nanoTime();
        // A server that has noticed a cut cannot serve again until the link is repaired.
        List<ServerHost> isolated = hosts.stream()
                .filter(host -> ensemble.mistakes(host).isEmpty() && ensemble.isCutOff(host))
                .filter(host -> glance(host).condition() == Condition.NOT_SERVING)
                .toList();
        List<Boolean> votes = hosts.stream().map(this::isVoter).toList();
        long startNanos = System.nanoTime();
        return () -> {
            List<Member> members = new ArrayList<>();
            for (ServerHost host : hosts) {
                Condition condition = Condition.UNCERTAIN;
                if (host.isAbsentSince(startNanos)) {
                    condition = Condition.ABSENT;
                } else if (isolated.contains(host) && ensemble.network().isUnchangedSince(cutNanos)) {
                    condition = Condition.NOT_SERVING;
                }
                members.add(new Member(host.id(), isVoter(host), condition, false));
            }
            boolean areVotersUnchanged =
                    members.stream().map(Member::isVoter).toList().equals(votes);
            return new EnsembleFacts(areVotersUnchanged ? members : List.of(), Optional.empty(), data, mistakes());
        };
    }

    /** Returns whether a write at this host is acknowledged. */
    boolean write(ServerHost host, String token) {
        try (RawSession session = open(host)) {
            session.call(Writes.setData("/", token));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** With {@code reconfig}, a server can adopt the list of one that lists only itself. It is then no longer a voter. */
    private boolean isVoter(ServerHost host) {
        boolean mayHaveAdopted = mistakes().contains(Mistake.NO_PEERS)
                && !ensemble.mistakes(host).contains(Mistake.NO_PEERS);
        return !ensemble.isObserver(host) && !(mayHaveAdopted && host.isRemovedInItsDynamicFile());
    }

    private Set<Mistake> mistakes() {
        return ensemble.members().stream()
                .flatMap(host -> ensemble.mistakes(host).stream())
                .collect(Collectors.toSet());
    }

    private Glance glance(ServerHost host) {
        String response;
        try (Socket socket = connect(host)) {
            response = srvr(socket);
        } catch (IOException e) {
            return new Glance(
                    host, e instanceof ConnectException ? Condition.ABSENT : Condition.UNCERTAIN, Optional.empty());
        }
        Optional<ServerStatus> status = ServerStatus.parse(response);
        Condition condition = switch (status.map(ServerStatus::mode).orElse("")) {
            case "" -> response.isEmpty() ? Condition.UNCERTAIN : Condition.NOT_SERVING;
            case "standalone" -> Condition.SEPARATE;
            case "observer" -> ensemble.isObserver(host) ? Condition.SERVING : Condition.NOT_VOTING;
            default -> Condition.SERVING;
        };
        return new Glance(host, condition, status);
    }

    private Condition confirm(Condition reported, ServerHost host, String token) {
        try (RawSession session = open(host)) {
            // The new session is a write, which orders this read after the token.
            Bytes read = session.call(new Request.GetData("/", false), Response.Data.class)
                    .data();
            return Bytes.utf8(token).equals(read) ? reported : Condition.SEPARATE;
        } catch (IOException e) {
            return Condition.UNCERTAIN;
        }
    }

    /** Replication keeps the data equal, unless a log was changed. */
    private Data data(List<Member> members) {
        if (!members.stream()
                .map(Member::condition)
                .allMatch(condition -> condition == Condition.SERVING || condition == Condition.NOT_VOTING)) {
            return Data.UNCERTAIN;
        }
        if (!mistakes().contains(Mistake.CORRUPT_ZNODE)) {
            return Data.EQUAL;
        }
        Set<List<Acl>> copies = new HashSet<>();
        for (ServerHost host : ensemble.members()) {
            try (RawSession session = open(host)) {
                session.call(new Request.Auth(0, "digest", Bytes.utf8(TrialEnsemble.ADMINISTRATOR)));
                copies.add(session.call(new Request.GetAcl(ProtectedZnode.PATH), Response.AclList.class)
                        .acl());
            } catch (IOException e) {
                return Data.UNCERTAIN;
            }
        }
        return copies.size() == 1 ? Data.EQUAL : Data.DIFFERENT;
    }

    private static boolean refusesOperator(ServerHost host) {
        try (Socket socket = new Socket()) {
            socket.connect(host.address(ServerHost.CLIENT_PORT), TIMEOUT_MILLIS);
            return srvr(socket).isEmpty();
        } catch (IOException e) {
            return !(e instanceof SocketTimeoutException);
        }
    }

    private static String srvr(Socket socket) throws IOException {
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private RawSession open(ServerHost host) throws IOException {
        Socket socket = connect(host);
        try {
            return RawSession.open(socket, SESSION_MILLIS);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private Socket connect(ServerHost host) throws IOException {
        Socket socket = new Socket();
        try {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.bind(new InetSocketAddress(ensemble.network().nameServerAddress(), 0));
            socket.connect(host.address(ServerHost.CLIENT_PORT), TIMEOUT_MILLIS);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
