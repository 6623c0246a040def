package io.matriarch.bench.soak.recipes;

import io.matriarch.candidate.KeptZnode;
import io.matriarch.candidate.ServiceDirectory;
import io.matriarch.candidate.ServiceInstance;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException;

/** Instances of a service that also watch it. Each must see every instance, with its newest address. */
final class DiscoveryFleet extends ViewFleet {
    private static final String SERVICE = "billing";

    private final List<Consumer<String>> updates = new CopyOnWriteArrayList<>();

    DiscoveryFleet(Context context) {
        super(context);
    }

    @Override
    void start(Instance instance) {
        ServiceDirectory directory = instance.session().services(path);
        KeptZnode registration = directory.register(at(instance, "v0"));
        updates.add(address -> directory.update(registration, at(instance, address)));
        directory.watch(
                SERVICE,
                all -> sees(
                        instance,
                        all.stream()
                                .map(one -> one.id() + "=" + one.address())
                                .sorted()
                                .toList()));
    }

    private static ServiceInstance at(Instance instance, String address) {
        return new ServiceInstance(SERVICE, Integer.toString(instance.number()), address, 8080, "");
    }

    @Override
    List<String> unsettled() throws KeeperException, InterruptedException {
        return unlessChildren(path + "/" + SERVICE, size());
    }

    @Override
    void write(String value) {
        updates.forEach(update -> update.accept(value));
    }

    @Override
    List<String> unseen(String value) {
        return notSeeing(everyInstanceWith(value));
    }
}
