package io.matriarch.admin.http;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Credentials;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.connection.TimeLimit;
import io.matriarch.admin.report.Progress;
import io.matriarch.server.json.Json;
import io.matriarch.storage.FileSystem;
import io.matriarch.wire.text.Hex;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.URI;
import java.net.URL;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import javax.net.ssl.HttpsURLConnection;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Sends commands to the admin port of one server. */
public final class AdminClient {
    /** Explains which credentials the admin port accepts. */
    static final String IDENTITIES = "A client certificate counts only over HTTPS. A SASL login does not count: set"
            + " DigestAuthenticationProvider.superDigest on the servers, and matriarch.auth=digest:FILE in the context";

    private static final int MAX_REPLY_BYTES = 1 << 20;

    /**
     * A leader responds at most five minutes after it began to install a snapshot, which it must first load and write. That includes the
     * wait for leases.
     */
    private static final int DATABASE_TIMEOUT_MILLIS = 600_000;

    private static final int CHUNK_BYTES = 1 << 16;

    static {
        // A request to a selected address keeps the name in its Host header, by which a proxy may route it.
        System.getProperties().putIfAbsent("sun.net.http.allowRestrictedHeaders", "true");
    }

    private final AdminUrl server;
    private final String commands;
    private final Network network;

    /** A response with its JSON fields, which are empty if the body is something else. */
    public record Reply(int status, JsonNode fields) {
        public boolean isSuccess() {
            return status == HttpURLConnection.HTTP_OK && !fields.hasNonNull("error");
        }

        /** Whether the server does not let this caller run the command. */
        public boolean isDenied() {
            return status == HttpURLConnection.HTTP_UNAUTHORIZED || status == HttpURLConnection.HTTP_FORBIDDEN;
        }

        @Override
        public String toString() {
            return "HTTP " + status
                    + (fields.hasNonNull("error") ? ": " + fields.path("error").asString("") : "");
        }
    }

    /** @param url the admin port, with the path of its commands unless that is {@code /commands} */
    public AdminClient(URI url, Network network) {
        this(new AdminUrl(url, null), network);
    }

    public AdminClient(AdminUrl server, Network network) {
        this.server = server;
        URI url = server.url();
        String base = url.toString().replaceFirst("/+$", "");
        this.commands = url.getPath().matches("/*") ? base + "/commands" : base;
        this.network = network;
    }

    public Reply get(String command) throws IOException {
        return reply(open(command, network.timeoutMillis()));
    }

    /** Lists the client connections, of which there may be many. */
    public Reply connections() throws IOException {
        return reply(open("connections", network.timeoutMillis()), Network.MAX_LENGTH_BYTES);
    }

    /** Like {@link #connections}, but sends the caller's password, so that an administrator without a certificate sees identities. */
    public Reply identifiedConnections() throws IOException {
        return reply(authorized(open("connections", network.timeoutMillis())), Network.MAX_LENGTH_BYTES);
    }

    /** Lists the sessions with their numbers of ephemeral znodes and watches, or only the session {@code id}. */
    public Reply sessions(@Nullable Long id) throws IOException {
        String command = id == null ? "sessions" : "sessions?id=" + Hex.of(id);
        return reply(authorized(open(command, network.timeoutMillis())), Network.MAX_LENGTH_BYTES);
    }

    /** Requests that a session be closed. The response does not wait for the commit. */
    public Reply closeSession(long id) throws IOException {
        HttpURLConnection connection = authorized(open("close_session?id=" + Hex.of(id), network.timeoutMillis()));
        connection.setRequestMethod("POST");
        return reply(connection);
    }

    /** Reads one page of the session record. Unlike the commands of a restore, it accepts any scheme and uses the JVM's proxy settings. */
    Reply sessionRecord(long from) throws IOException {
        return getAsCaller("session_record?from=" + Hex.of(from));
    }

    Reply historyFiles() throws IOException {
        return reply(authorized(open("history_files", network.timeoutMillis())), Network.MAX_LENGTH_BYTES);
    }

    /** Starts to download one of the {@link #historyFiles}. */
    InputStream openHistoryFile(String name) throws IOException {
        HttpURLConnection connection = authorized(open("history_files?name=" + name, network.timeoutMillis()));
        if (connection.getResponseCode() != HttpURLConnection.HTTP_OK
                || !"application/octet-stream".equals(connection.getContentType())) {
            throw new IOException(name + ": " + reply(connection));
        }
        return connection.getInputStream();
    }

    /** Runs a command with the caller's credentials. */
    Reply getAsCaller(String command) throws IOException {
        ProxySelector proxies = ProxySelector.getDefault();
        boolean isDirect = proxies == null || proxies.select(server.url()).equals(List.of(Proxy.NO_PROXY));
        HttpURLConnection connection = isDirect
                ? open(command, network.timeoutMillis())
                : configured((HttpURLConnection) url(command).openConnection(), network.timeoutMillis());
        Credentials credentials = network.access().adminCredentials();
        if (credentials != null) {
            authorize(
                    connection,
                    credentials.scheme() + " " + credentials.secret().asUtf8());
        }
        return reply(connection, Network.MAX_LENGTH_BYTES);
    }

    /** Queries the wait for old leases that is in progress, or else the one that a restore would start. */
    public Reply forecastWait() throws IOException {
        return reply(authorized(open("restore?wait=forecast", network.timeoutMillis())));
    }

    /** Requests the end of the wait for old leases. */
    public Reply endWait() throws IOException {
        HttpURLConnection connection = authorized(open("restore?wait=end", network.timeoutMillis()));
        connection.setRequestMethod("POST");
        return reply(connection);
    }

    /** Downloads a snapshot into {@code directory}, durably and under the name that a server would give it. */
    public Path downloadSnapshot(FileSystem files, Path directory, boolean ignoresRateLimit, Progress progress)
            throws IOException {
        HttpURLConnection connection =
                authorized(open("snapshot" + query(true, ignoresRateLimit), DATABASE_TIMEOUT_MILLIS));
        String zxid = connection.getResponseCode() == HttpURLConnection.HTTP_OK
                ? connection.getHeaderField("last_zxid")
                : null;
        if (zxid == null || !zxid.matches("0x[0-9a-f]{1,16}")) {
            throw new IOException(explained(reply(connection)));
        }
        Path partial = directory.resolve("incoming.tmp");
        try (InputStream in = connection.getInputStream();
                FileChannel file = FileChannel.open(partial, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            copy(in, Channels.newOutputStream(file), "Saved", connection.getContentLengthLong(), progress);
            file.force(true);
        }
        String suffix;
        try (InputStream in = Files.newInputStream(partial)) {
            suffix = switch (in.read()) {
                case 0x1f -> ".gz";
                case 0x82 -> ".snappy";
                default -> "";
            };
        }
        Path snapshot = Files.move(partial, directory.resolve("snapshot." + zxid.substring(2) + suffix));
        files.forceDirectory(directory.toString());
        return snapshot;
    }

    /**
     * Uploads {@code snapshot} to the restore command.
     *
     * @return the response; null if the whole file was sent and no response arrived
     * @throws IOException if the server did not receive the whole file
     */
    public @Nullable Reply restore(Path snapshot, boolean waitsForLeases, boolean ignoresRateLimit, Progress progress)
            throws IOException {
        HttpURLConnection connection =
                authorized(open("restore" + query(waitsForLeases, ignoresRateLimit), DATABASE_TIMEOUT_MILLIS));
        long size = Files.size(snapshot);
        connection.setDoOutput(true);
        connection.setFixedLengthStreamingMode(size);
        connection.setRequestProperty("Content-Type", "application/octet-stream");
        // Otherwise an early rejection would surface as a broken pipe.
        connection.setRequestProperty("Expect", "100-continue");
        try (InputStream in = Files.newInputStream(snapshot);
                OutputStream body = connection.getOutputStream()) {
            copy(in, body, "Uploaded", size, progress);
        } catch (ProtocolException rejected) {
            return new Reply(connection.getResponseCode(), Json.MAPPER.createObjectNode());
        }
        try {
            return reply(connection);
        } catch (IOException e) {
            return null;
        }
    }

    private static String query(boolean waitsForLeases, boolean ignoresRateLimit) {
        String parameters = (waitsForLeases ? "" : "&wait=false") + (ignoresRateLimit ? "&rate_limit=false" : "");
        return parameters.replaceFirst("&", "?");
    }

    /** Describes a rejection together with its fix. */
    public static String explained(Reply reply) {
        String problem = reply.toString();
        if (reply.status() == 413) {
            return problem; // the fix depends on the limit, so the server names it
        } else if (reply.isDenied()) {
            // After the reason, the server explains its HTTP headers, which users of a command do not write.
            return problem.split("\\. ", 2)[0] + ". Use the superuser: --auth digest:FILE with the servers'"
                    + " DigestAuthenticationProvider.superDigest, or its certificate over HTTPS. A SASL login does not count.";
        }
        return problem
                + (problem.endsWith(".") ? " " : ". ")
                + switch (reply.status()) {
                    case 409 -> "The leader has changed, or another restore is in progress. Try again.";
                    case 429 ->
                        "The servers allow one restore per admin.rateLimiterIntervalInMS, by default 5 minutes. Try again later, or add --ignore-rate-limit, which a leader of the first release does not support.";
                    case 503 -> "Check admin.snapshot.enabled and admin.restore.enabled, or restore with --data-dir.";
                    case 507 -> "Free space in the leader's dataDir.";
                    default -> "See the leader's log.";
                };
    }

    private static void copy(InputStream in, OutputStream out, String verb, long size, Progress progress)
            throws IOException {
        byte[] chunk = new byte[CHUNK_BYTES];
        long total = 0;
        for (int count = in.read(chunk); count >= 0; count = in.read(chunk)) {
            out.write(chunk, 0, count);
            total += count;
            long done = total;
            progress.show(() -> verb + " " + (done >> 20) + " of " + (size >> 20) + " MB");
        }
    }

    private HttpURLConnection open(String command, int readTimeoutMillis) throws IOException {
        URL url = url(command);
        InetAddress selected = selectAddress();
        if (selected != null && url.getProtocol().equals("http")) {
            Address at = new Address(url.getHost(), server.address().port(), selected);
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create("http://" + at + url.getFile()).toURL().openConnection(Proxy.NO_PROXY);
            connection.setRequestProperty("Host", url.getAuthority());
            return configured(connection, readTimeoutMillis);
        }
        HttpURLConnection connection =
                configured((HttpURLConnection) url.openConnection(Proxy.NO_PROXY), readTimeoutMillis);
        if (selected != null && connection instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(new SelectedAddressSockets(https.getSSLSocketFactory(), selected));
        }
        return connection;
    }

    /** Returns null if the host has only one address. The JDK's client would try only the first of several. */
    private @Nullable InetAddress selectAddress() throws IOException {
        Address address = server.address();
        if (Network.resolve(address, TimeLimit.after(network.timeoutMillis())).size() == 1) {
            return server.selected();
        }
        try (Socket probe = network.connectPlaintext(address)) {
            return probe.getInetAddress();
        }
    }

    private URL url(String command) throws IOException {
        return URI.create(commands + "/" + command).toURL();
    }

    private HttpURLConnection configured(HttpURLConnection connection, int readTimeoutMillis) throws IOException {
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(network.timeoutMillis());
        connection.setReadTimeout(readTimeoutMillis);
        connection.setRequestProperty("Connection", "close");
        if (connection instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(network.access().httpsContext().getSocketFactory());
        }
        return connection;
    }

    private HttpURLConnection authorized(HttpURLConnection connection) throws IOException {
        authorize(
                connection,
                network.access().credentials().stream()
                        .filter(credentials -> credentials.scheme().equals("digest"))
                        .map(credentials -> "digest " + credentials.secret().asUtf8())
                        .findFirst()
                        .orElse("ip"));
        return connection;
    }

    private static void authorize(HttpURLConnection connection, String header) throws IOException {
        // The JDK's own error message would contain the password.
        if (header.chars().anyMatch(c -> c != '\t' && Character.isISOControl(c))) {
            throw new IOException("the credentials of --auth contain a character that an HTTP header cannot carry");
        }
        connection.setRequestProperty("Authorization", header);
    }

    private Reply reply(HttpURLConnection connection) throws IOException {
        return reply(connection, MAX_REPLY_BYTES);
    }

    private Reply reply(HttpURLConnection connection, int maxBytes) throws IOException {
        // The read timeout alone restarts with each byte.
        TimeLimit limit = TimeLimit.after((long) connection.getConnectTimeout() + connection.getReadTimeout());
        try {
            return limit.call(() -> readReply(connection, maxBytes));
        } catch (IOException e) {
            throw network.explained(connection.getURL().getHost(), e);
        }
    }

    private static Reply readReply(HttpURLConnection connection, int maxBytes) throws IOException {
        int status = connection.getResponseCode();
        try (InputStream body = status < HttpURLConnection.HTTP_BAD_REQUEST
                ? connection.getInputStream()
                : connection.getErrorStream()) {
            return new Reply(status, Json.MAPPER.readTree(body == null ? new byte[0] : body.readNBytes(maxBytes)));
        } catch (JacksonException e) {
            return new Reply(status, Json.MAPPER.createObjectNode());
        }
    }

    @Override
    public String toString() {
        InetAddress selected = server.selected();
        return selected == null ? commands : commands + " at " + selected.getHostAddress();
    }
}
