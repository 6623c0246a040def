package io.matriarch.candidate;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A service registry. Each instance has an ephemeral znode {@code NAME/ID} under one path, which is recreated after a session expiry. The
 * znodes and their JSON are compatible with Curator's x-discovery. Thread-safe.
 */
public final class ServiceDirectory {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final ElectionSession session;
    private final String path;

    ServiceDirectory(ElectionSession session, String path) {
        this.session = session;
        this.path = path;
    }

    /**
     * Registers the instance until the returned znode is closed.
     *
     * @throws IllegalArgumentException if the instance does not fit in a request
     * @throws IllegalStateException if the session is closed
     */
    public KeptZnode register(ServiceInstance instance) {
        return session.keep(pathOf(instance), bytes(instance));
    }

    /**
     * Changes a registered instance in place, for example to disable it before a shutdown. Returns before the change is written.
     *
     * @param registration the result of {@link #register}
     * @throws IllegalArgumentException if the name or the id differs from the registered one, or the instance does not fit in a request
     */
    public void update(KeptZnode registration, ServiceInstance instance) {
        String registered = Objects.requireNonNull(registration, "registration").path();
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

    /**
     * Reports the {@linkplain ServiceInstance#enabled() enabled} instances of a service, sorted by id, now and after each change. Curator's
     * ServiceProvider chooses from the same instances. Requires servers of version 3.6 or later.
     *
     * @param listener runs on its own thread, one call at a time
     * @throws IllegalArgumentException if the name is not a valid znode name
     * @throws IllegalStateException if the session is closed
     */
    public TreeWatch watch(String name, Consumer<List<ServiceInstance>> listener) {
        Objects.requireNonNull(listener, "listener");
        return watchAll(
                name,
                all -> listener.accept(
                        all.stream().filter(ServiceInstance::enabled).toList()));
    }

    /** Like {@link #watch}, but also reports disabled instances. */
    public TreeWatch watchAll(String name, Consumer<List<ServiceInstance>> listener) {
        ServiceInstance.checkZnodeName(name, "name");
        Objects.requireNonNull(listener, "listener");
        String root = path + "/" + name;
        TreeMap<String, ServiceInstance> known = new TreeMap<>();
        boolean[] isComplete = {false};
        return session.watchTree(root, event -> {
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
