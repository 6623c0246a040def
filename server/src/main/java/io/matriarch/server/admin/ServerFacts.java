package io.matriarch.server.admin;

import io.matriarch.core.tree.DigestLog;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.election.HostPort;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reports the server's configuration and tree digests for admin commands. */
final class ServerFacts {
    /** Compat: the version of ZooKeeper's digest algorithm. */
    private static final int DIGEST_VERSION = 2;

    private ServerFacts() {}

    static Map<String, Object> configuration(AskedServer.Now now) {
        ServerConfig config = now.config();
        HostPort client = now.clientAddress();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("client_port", client == null ? -1 : client.port());
        fields.put("data_dir", DirectoryFacts.versioned(config.dataDir()).toString());
        fields.put("data_log_dir", DirectoryFacts.versioned(config.dataLogDir()).toString());
        fields.put("tick_time", config.tickMillis());
        fields.put("max_client_cnxns", config.maxClientConnections());
        fields.put("min_session_timeout", config.minSessionTimeoutMillis());
        fields.put("max_session_timeout", config.maxSessionTimeoutMillis());
        fields.put("server_id", config.isStandalone() ? 0 : config.self().value());
        fields.put("client_port_listen_backlog", config.clientPortListenBacklog());
        return fields;
    }

    static Map<String, Object> digests(AskedServer.Now now) {
        List<Object> digests = new ArrayList<>();
        for (DigestLog.Entry entry : now.inspection().tree().digestLog().entries()) {
            Map<String, Object> digest = new LinkedHashMap<>();
            digest.put("zxid", entry.zxid().value());
            digest.put("digest", entry.digest());
            digest.put("digest_version", DIGEST_VERSION);
            digests.add(digest);
        }
        return Map.of("digests", digests);
    }
}
