package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.internal.znode.HandoverRequest;
import io.matriarch.harness.await.Await;
import io.matriarch.testkit.TestEnsemble;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.AsyncConfigurer;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/** Starts ordinary Spring Boot applications against one server. Each test has its own election path. */
@Timeout(90)
abstract class ApplicationFixture {
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final AtomicInteger PATHS = new AtomicInteger();

    static TestEnsemble ensemble;

    final String path = "/app-" + PATHS.incrementAndGet();
    final Journal journal = new Journal();
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final ListAppender<ILoggingEvent> logged = new ListAppender<>();

    /** A test with a broker or a database configures its own client. */
    @EnableAutoConfiguration(
            excludeName = {
                "org.springframework.boot.autoconfigure.amqp.RabbitAutoConfiguration",
                "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration",
                "org.springframework.boot.autoconfigure.jms.activemq.ActiveMQAutoConfiguration",
                "org.springframework.boot.autoconfigure.kafka.KafkaAutoConfiguration"
            })
    @EnableScheduling
    static class Application {}

    /** Records what the beans of a test do, and lets them block until the test releases them. */
    static final class Journal {
        private final List<String> entries = new CopyOnWriteArrayList<>();
        private final CompletableFuture<Void> released = new CompletableFuture<>();

        void add(String entry) {
            entries.add(entry);
        }

        List<String> entries() {
            return List.copyOf(entries);
        }

        void await(String entry) {
            eventually(() -> assertThat(entries).contains(entry));
        }

        /** Blocks until {@link #release}. Records each interrupt and otherwise ignores it. */
        void hang() {
            CountDownLatch latch = new CountDownLatch(1);
            CompletableFuture<Void> _ = released.thenRun(latch::countDown);
            while (latch.getCount() > 0) {
                try {
                    latch.await();
                } catch (InterruptedException e) {
                    add("interrupted");
                }
            }
        }

        void release() {
            released.complete(null);
        }
    }

    @BeforeAll
    static void startServer() {
        ensemble = TestEnsemble.start(1, config -> config.tickMillis(500).sessionTimeouts(1000, 60_000));
    }

    @AfterAll
    static void stopServer() {
        ensemble.close();
    }

    @AfterEach
    void closeResources() throws Exception {
        journal.release();
        ensemble.heal();
        while (!resources.isEmpty()) {
            resources.pop().close();
        }
        starterLogger().detachAppender(logged);
    }

    static void eventually(Runnable assertion) {
        Await.await().atMost(TIMEOUT).untilAsserted(assertion::run);
    }

    <T extends AutoCloseable> T closeLater(T resource) {
        resources.push(resource);
        return resource;
    }

    SpringApplicationBuilder withoutServers(Class<?>... beans) {
        return withDefaultPath(beans).properties("matriarch.candidate.path=" + path);
    }

    SpringApplicationBuilder withDefaultPath(Class<?>... beans) {
        return builder(Application.class).sources(beans);
    }

    SpringApplicationBuilder builder(Class<?>... sources) {
        return new SpringApplicationBuilder(sources)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .registerShutdownHook(false)
                .initializers(context -> context.getBeanFactory().registerSingleton("journal", journal))
                .initializers(context -> captureWarnings())
                .properties(
                        "logging.level.root=" + System.getProperty("test.log", "off"),
                        "matriarch.candidate.own-witness=false");
    }

    /** Runs for each application, because Spring Boot may have reset the logging system. */
    private void captureWarnings() {
        Logger starter = starterLogger();
        starter.setLevel(Level.WARN);
        starter.setAdditive(System.getProperty("test.log") != null);
        starter.addAppender(logged);
        logged.start();
    }

    private static Logger starterLogger() {
        return (Logger) LoggerFactory.getLogger(LeaderOnly.class.getPackageName());
    }

    /** Returns the warnings and errors of the starter, each with its exception's message. Leaves out the library's warnings. */
    List<String> warnings() {
        synchronized (logged) {
            return logged.list.stream()
                    .filter(event -> !event.getLoggerName().equals(Election.class.getName()))
                    .map(event -> event.getFormattedMessage()
                            + (event.getThrowableProxy() == null
                                    ? ""
                                    : ": " + event.getThrowableProxy().getMessage()))
                    .toList();
        }
    }

    static List<String> nonDaemonThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !thread.isDaemon())
                .map(Thread::getName)
                .toList();
    }

    SpringApplicationBuilder application(Class<?>... beans) {
        return withoutServers(beans).properties("matriarch.candidate.servers=" + ensemble.connectString());
    }

    ConfigurableApplicationContext run(SpringApplicationBuilder application) {
        return closeLater(application.run());
    }

    /** Starts an application and waits until it leads. */
    ConfigurableApplicationContext runLeader(SpringApplicationBuilder application) throws InterruptedException {
        ConfigurableApplicationContext context = run(application);
        awaitLeadership(context.getBean(Candidacy.class));
        return context;
    }

    /** Returns the messages of the exception that stops the application, and of its causes. */
    String startupFailure(SpringApplicationBuilder application) {
        Throwable failure = catchThrowable(() -> run(application));
        assertThat(failure).as("startup failure").isNotNull();
        StringBuilder messages = new StringBuilder();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            messages.append(cause.getMessage()).append('\n');
        }
        return messages.toString();
    }

    static Leadership awaitLeadership(Candidacy candidacy) throws InterruptedException {
        return candidacy.awaitLeadership(TIMEOUT).orElseThrow();
    }

    /** Enters another instance into the election, and returns when it has its znode. */
    Candidacy rival(String election) {
        CompletableFuture<Void> entered = new CompletableFuture<>();
        Candidacy rival = closeLater(Candidacy.builder(ensemble.connectString(), election)
                .listener(event -> {
                    if (event instanceof CandidacyEvent.Entered) {
                        entered.complete(null);
                    } else if (event instanceof CandidacyEvent.Leading) {
                        journal.add("rival leads");
                    }
                })
                .start());
        entered.join();
        return rival;
    }

    /** Asks the leader to step down, as an operator does, and returns when it has started to drain. */
    Leadership requestStepDown(ConfigurableApplicationContext leader) throws Exception {
        Leadership leadership = awaitLeadership(leader.getBean(Candidacy.class));
        String request = new HandoverRequest(leadership.term(), OptionalLong.empty(), Duration.ZERO).name();
        closeLater(new ZooKeeper(ensemble.connectString(), 10_000, event -> {}))
                .create(path + "/" + request, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        eventually(() ->
                assertThat(admitsNewWork(leader) && leadership.isCurrent()).isFalse());
        return leadership;
    }

    static boolean admitsNewWork(ConfigurableApplicationContext context) {
        return context.getBean(Elections.class)
                .find(Elections.DEFAULT)
                .orElseThrow()
                .admitsCalls();
    }

    /** Waits until the election has that many candidates, and returns their names. */
    List<String> awaitCandidates(String election, int count) throws IOException {
        ZooKeeper client = closeLater(new ZooKeeper(ensemble.connectString(), 10_000, event -> {}));
        return Await.await()
                .atMost(TIMEOUT)
                .ignoreException(KeeperException.NoNodeException.class)
                .until(
                        () -> client.getChildren(election, false).stream()
                                .filter(name -> name.startsWith("_c_"))
                                .toList(),
                        names -> names.size() == count);
    }

    /** Asserts that the znode of a leadership exists, after enough round trips for a pending delete to have been applied. */
    void assertStillHeld(Leadership leadership) throws Exception {
        ZooKeeper client = new ZooKeeper(ensemble.connectString(), 10_000, event -> {});
        try {
            for (int i = 0; i < 20; i++) {
                client.multi(List.of(leadership.guard()));
            }
        } finally {
            client.close();
        }
    }

    /** Returns the result of the health indicator as text, which is the same in Spring Boot 3 and 4. */
    static String health(ConfigurableApplicationContext context) {
        Object indicator = context.getBean("candidateHealthIndicator");
        try {
            return indicator
                    .getClass()
                    .getInterfaces()[0]
                    .getMethod("health")
                    .invoke(indicator)
                    .toString();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Records leadership events. */
    static class Listener {
        @Autowired
        Journal journal;

        @EventListener
        void on(CandidacyEvent.Leading event) {
            journal.add("Leading");
        }

        @EventListener
        void on(CandidacyEvent.SteppedDown event) {
            journal.add("SteppedDown");
        }
    }

    /** Runs the given code as a guarded method. */
    static class Guarded {
        @LeaderOnly(returnIfSkipped = true)
        public void run(Runnable code) {
            code.run();
        }

        @LeaderOnly
        public Optional<Leadership> leadership() {
            return Optional.of(CurrentLeadership.get());
        }
    }

    /** Starts a guarded call that hangs, and returns when it is running. */
    CompletableFuture<Void> hangIn(ConfigurableApplicationContext context) {
        Guarded guarded = context.getBean(Guarded.class);
        CompletableFuture<Void> call = inThread(() -> guarded.run(() -> {
            journal.add("started");
            journal.hang();
            journal.add("ended");
        }));
        journal.await("started");
        return call;
    }

    static CompletableFuture<Void> inThread(Runnable task) {
        return CompletableFuture.runAsync(task, command -> new Thread(command).start());
    }

    /** Calls every scheduled method as its timer does. */
    static void tick(ConfigurableApplicationContext context) {
        context.getBean(ScheduledTaskHolder.class)
                .getScheduledTasks()
                .forEach(task -> task.getTask().getRunnable().run());
    }

    /** Runs {@code @Async} methods on two threads named "worker". */
    @EnableAsync(proxyTargetClass = true)
    static class Workers implements AsyncConfigurer, AutoCloseable {
        private final ThreadPoolExecutor workers =
                (ThreadPoolExecutor) Executors.newFixedThreadPool(2, task -> new Thread(task, "worker"));

        @Override
        public ThreadPoolExecutor getAsyncExecutor() {
            return workers;
        }

        @Override
        public void close() {
            workers.shutdown();
        }

        static void awaitCompleted(ConfigurableApplicationContext context, int calls) {
            ThreadPoolExecutor executor = (ThreadPoolExecutor) Objects.requireNonNull(
                    context.getBean(AsyncConfigurer.class).getAsyncExecutor());
            eventually(() -> assertThat(executor.getCompletedTaskCount()).isEqualTo(calls));
        }
    }
}
