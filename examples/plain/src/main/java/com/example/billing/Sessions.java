package com.example.billing;

import io.matriarch.candidate.ElectionSession;
import java.nio.file.Path;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.client.ZKClientConfig;

/** Opens the session that all recipes of an application share. */
final class Sessions {
    private Sessions() {}

    static ElectionSession open(String servers) {
        // snippet: session
        ElectionSession session = ElectionSession.builder(servers).start(); // "zk1:2181,zk2:2181,zk3:2181"
        // end snippet
        return session;
    }

    /** The file holds settings of the ZooKeeper client, such as {@code zookeeper.client.secure=true}. */
    static ElectionSession openWithCredentials(String servers, Path clientProperties, String password)
            throws Exception {
        // snippet: credentials
        ElectionSession session = ElectionSession.builder(servers)
                .clientConfig(new ZKClientConfig(clientProperties)) // TLS and SASL
                .addAuth("digest", "billing:" + password)
                .acl(ZooDefs.Ids.CREATOR_ALL_ACL)
                .start();
        // end snippet
        return session;
    }
}
