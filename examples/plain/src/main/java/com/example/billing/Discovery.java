package com.example.billing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.GroupWatch;
import io.matriarch.candidate.KeptZnode;
import io.matriarch.candidate.Member;
import io.matriarch.candidate.ServiceDirectory;
import io.matriarch.candidate.ServiceInstance;
import io.matriarch.candidate.TreeEvent;
import io.matriarch.candidate.TreeWatch;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Finds other instances, services and shared settings. Everything here ends with the session. */
final class Discovery {
    private Discovery() {}

    static void joinWorkers(ElectionSession session, String address, Consumer<List<Member>> onChange) {
        // snippet: group
        Candidacy membership = session.group("/workers").join(address.getBytes(UTF_8));
        GroupWatch workers = session.group("/workers").watch(members -> onChange.accept(members));
        // end snippet
    }

    static void publishSetting(ElectionSession session) {
        // snippet: keep
        KeptZnode currency = session.keep("/settings/currency", "EUR".getBytes(UTF_8));
        // end snippet
    }

    static TreeWatch cacheSettings(ElectionSession session, Consumer<TreeEvent> onChange) throws InterruptedException {
        // snippet: tree-cache
        TreeWatch settings = session.watchTree("/settings", event -> onChange.accept(event));
        if (settings.awaitComplete(Duration.ofSeconds(10))) {
            settings.tree()
                    .forEach((path, znode) -> System.out.println(path + "=" + new String(znode.content(), UTF_8)));
        }
        // end snippet
        return settings;
    }

    static void register(ElectionSession session, int port, Consumer<List<ServiceInstance>> onChange) {
        // snippet: service-discovery
        ServiceDirectory directory = session.services("/discovery");
        KeptZnode registration = directory.register(ServiceInstance.of("billing", "10.0.0.7", port));
        TreeWatch billing = directory.watch("billing", instances -> onChange.accept(instances));
        // end snippet
    }
}
