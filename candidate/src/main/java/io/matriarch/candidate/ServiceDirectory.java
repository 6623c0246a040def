package io.matriarch.candidate;

import io.matriarch.candidate.internal.discovery.ServiceRegistry;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * A service registry. Each instance has an ephemeral znode {@code NAME/ID} under one path, which is recreated after a session expiry. The
 * znodes and their JSON are compatible with Curator's x-discovery. Thread-safe.
 *
 * <p>A port of 0 means that the instance has no such port. A znode that does not contain a valid instance is skipped and reported to
 * {@code onWarning}. Znodes below an instance are ignored.
 */
public final class ServiceDirectory {
    private final ServiceRegistry registry;

    ServiceDirectory(ServiceRegistry registry) {
        this.registry = registry;
    }

    /**
     * Registers the instance until the returned znode is closed.
     *
     * @throws IllegalArgumentException if the instance does not fit in a request
     * @throws IllegalStateException if the session is closed
     */
    public KeptZnode register(ServiceInstance instance) {
        return new KeptZnode(registry.register(instance));
    }

    /**
     * Changes a registered instance in place, for example to disable it before a shutdown. Returns before the change is written.
     *
     * @param registration the result of {@link #register}
     * @throws IllegalArgumentException if the name or the id differs from the registered one, or the instance does not fit in a request
     */
    public void update(KeptZnode registration, ServiceInstance instance) {
        registry.update(Objects.requireNonNull(registration, "registration").delegate(), instance);
    }

    /**
     * Reports the {@linkplain ServiceInstance#enabled() enabled} instances of a service, sorted by id, now and after each change. Curator's
     * ServiceProvider chooses from the same instances. Requires servers of version 3.6 or later.
     *
     * @param listener runs on its own thread, one call at a time
     * @throws IllegalArgumentException if the name is not a valid znode name
     * @throws IllegalStateException if ZooKeeper's client is older than 3.6, or the session is closed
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
        return new TreeWatch(registry.watchAll(name, Objects.requireNonNull(listener, "listener")));
    }
}
