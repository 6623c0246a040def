package io.matriarch.candidate.internal.discovery;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.matriarch.candidate.ServiceInstance;
import io.matriarch.candidate.TreeEvent;
import io.matriarch.candidate.internal.cache.TreeCache;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.Limits;
import io.matriarch.candidate.internal.znode.ZnodePaths;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Stores and reads service instances in the JSON format of Curator's x-discovery. Requires Jackson. Thread-safe. */
public final class ServiceRegistry {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Session session;
    private final String path;

    public ServiceRegistry(Session session, String path) {
        this.session = session;
        this.path = path;
    }

    /** Registers the instance until the returned znode is closed. */
    public ZnodeKeeper register(ServiceInstance instance) {
        return ZnodeKeeper.start(session, Limits.recipePath(pathOf(instance)), bytes(instance));
    }

    /** Changes a registered instance in place, for example to disable it before a shutdown. */
    public void update(ZnodeKeeper registration, ServiceInstance instance) {
        String registered = registration.path();
        if (!registered.equals(pathOf(instance))) {
            throw new IllegalArgumentException("Cannot update " + registered + " with the instance " + pathOf(instance)
                    + ": keep the name and the id, or register a new instance.");
        }
        registration.publish(bytes(instance));
    }

    private String pathOf(ServiceInstance instance) {
        Objects.requireNonNull(instance, "instance");
        return path + "/" + instance.name() + "/" + instance.id();
    }

    /** Reports all instances of a service, sorted by id, now and after each change. */
    public TreeCache watchAll(String name, Consumer<List<ServiceInstance>> listener) {

        String root = path + "/" + name;
        TreeMap<String, ServiceInstance> known = new TreeMap<>();
        boolean[] isComplete = {false};
        return TreeCache.start(session, Limits.path(root), event -> {
            boolean isOfInstance = ZnodePaths.parentOf(event.path()).equals(root);
            if (event instanceof TreeEvent.Complete) {
                isComplete[0] = true;
            } else if (!isOfInstance) {
                return;
            } else if (event instanceof TreeEvent.Added added) {
                put(known, added.path(), added.content());
            } else if (event instanceof TreeEvent.Changed changed) {
                put(known, changed.path(), changed.content());
            } else {
                known.remove(event.path());
            }
            if (isComplete[0]) {
                listener.accept(List.copyOf(known.values()));
            }
        });
    }

    private void put(Map<String, ServiceInstance> known, String znode, byte[] content) {
        Optional<ServiceInstance> instance = parse(content);
        if (instance.isPresent()) {
            known.put(znode, instance.get());
        } else {
            known.remove(znode);
            session.warn("Ignoring " + znode + ": its content is not a valid service instance.");
        }
    }

    /** Serializes an instance in the format of Curator's JsonInstanceSerializer. */
    private static byte[] bytes(ServiceInstance instance) {
        ObjectNode node = JSON.createObjectNode()
                .put("name", instance.name())
                .put("id", instance.id())
                .put("address", instance.address())
                .put("port", instance.port() == 0 ? null : instance.port())
                .put("sslPort", instance.sslPort() == 0 ? null : instance.sslPort())
                .put("payload", instance.payload().isEmpty() ? null : instance.payload())
                .put("registrationTimeUTC", System.currentTimeMillis())
                .put("serviceType", "DYNAMIC")
                .putNull("uriSpec")
                .put("enabled", instance.enabled());
        try {
            return JSON.writeValueAsBytes(node);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns empty if the content is not a valid instance. A payload that is not a string is kept as JSON text. */
    private static Optional<ServiceInstance> parse(byte[] content) {
        try {
            JsonNode node = JSON.readTree(content);
            JsonNode payload = node.path("payload");
            return Optional.of(new ServiceInstance(
                    node.path("name").asText(""),
                    node.path("id").asText(""),
                    node.path("address").asText(""),
                    node.path("port").asInt(0),
                    payload.isMissingNode() || payload.isNull()
                            ? ""
                            : payload.isTextual() ? payload.asText() : payload.toString(),
                    node.path("sslPort").asInt(0),
                    node.path("enabled").asBoolean(true)));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
