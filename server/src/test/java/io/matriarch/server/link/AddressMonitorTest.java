package io.matriarch.server.link;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.AddressReview;
import io.matriarch.server.config.MemberConfig;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@VerifyTier
class AddressMonitorTest {
    private final Transport transport = new Transport("test-addresses");
    private final ScriptedNames dns = new ScriptedNames();
    private final NameLookup names = new NameLookup(transport.loop(), dns);
    private final RecordedEvents events = new RecordedEvents();
    private final MemberConfig own = MemberConfig.participant(1, "zk1", 2888, 3888);
    private final AddressBook book = new AddressBook(own.sid(), List.of(own));
    private final CompletableFuture<Void> responding = new CompletableFuture<>();
    private final AtomicInteger reviews = new AtomicInteger();
    private final AddressMonitor monitor = new AddressMonitor(book, names, this::review, events);

    private List<AddressReview.Finding> review(List<MemberConfig> members) {
        responding.join();
        return List.of(new AddressReview.Finding("server." + members.size(), "review " + reviews.incrementAndGet()));
    }

    @AfterEach
    void shutDown() {
        responding.complete(null);
        names.shutDown();
        transport.shutDown();
        transport.awaitEnd();
    }

    @Test
    void eachChangeOfAnAddressOrOfTheMembersIsReviewedOnce_withoutBlockingTheLoop() throws Exception {
        check();
        check();
        responding.complete(null);
        assertThat(events.nextTrace().sentence()).isEqualTo("server.1: review 1");
        check();

        dns.set("zk1", "127.0.1.1");
        transport
                .loop()
                .submit(() -> names.setMembers(book.hosts(), events::trace))
                .get();
        await().until(() ->
                transport.loop().submit(() -> names.knownAddress("zk1") != null).get());
        check();
        assertThat(events.nextTrace().sentence()).isEqualTo("server.1: review 2");

        book.replace(List.of(own, MemberConfig.participant(2, "zk2", 2888, 3888)), List.of());
        check();
        assertThat(events.nextTrace().sentence()).isEqualTo("server.2: review 3");
        assertThat(transport.loop().submit(monitor::warnings).get()).containsExactly("server.2: review 3");
    }

    private void check() throws Exception {
        transport.loop().submit(monitor::check).get();
    }
}
