package io.matriarch.cli.shell;

import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.candidate.TlsSocket;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.client.ConnectStringParser;

/** Probes each server in a connect string to explain why a session could not be opened. */
final class ServerProbe {
    private static final int DIAL_MILLIS = 1_000;

    private final String servers;
    private final List<InetSocketAddress> all;
    private final ClientAccess access;

    private ServerProbe(String servers, List<InetSocketAddress> all, ClientAccess access) {
        this.servers = servers;
        this.all = all;
        this.access = access;
    }

    /** Parses {@code host[:port][,…][/chroot]}. */
    static ServerProbe of(String servers, ClientAccess access) throws ShellException {
        try {
            List<InetSocketAddress> addresses = new ConnectStringParser(servers).getServerAddresses();
            if (addresses.isEmpty()) {
                throw new IllegalArgumentException("it names no server");
            }
            return new ServerProbe(servers, addresses, access);
        } catch (IllegalArgumentException e) {
            throw ShellException.usage("'" + servers + "' is not a valid server list (" + e.getMessage()
                    + "); expected host:port[,host:port…][/chroot]");
        }
    }

    boolean isAnyListening() {
        return all.stream().anyMatch(address -> look(address).equals(LISTENS));
    }

    /** Returns an error message with one line for each server. */
    String whyNot() {
        List<String> lines = new ArrayList<>();
        lines.add("Cannot open a session with " + servers + ":");
        for (InetSocketAddress address : all) {
            lines.add("  " + address.getHostString() + ":" + address.getPort() + " " + look(address));
        }
        lines.add("Check --servers host:port[,…], and that the servers are running and have a quorum.");
        return String.join("\n", lines);
    }

    private static final String LISTENS =
            "is listening but did not open a session: it has no quorum, is starting, or requires TLS on this port";

    private String look(InetSocketAddress address) {
        InetSocketAddress found = new InetSocketAddress(address.getHostString(), address.getPort());
        if (found.isUnresolved()) {
            return "cannot be resolved: unknown host";
        }
        try (Socket socket = new Socket()) {
            socket.connect(found, DIAL_MILLIS);
            return access.isSecure() ? lookInto(socket, address.getHostString()) : LISTENS;
        } catch (ConnectException e) {
            return "refused the connection";
        } catch (IOException e) {
            return "is not responding: " + e.getMessage();
        }
    }

    private String lookInto(Socket socket, String host) throws IOException {
        String why = TlsSocket.whyNot(socket, host, access.settings());
        return why == null ? LISTENS : "did not open a session: " + why;
    }
}
