package io.matriarch.compat.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.process.ProcessCommand;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;

/** A page's first example, compiled with the code that the page leaves to the reader. Only the servers' address is replaced. */
final class ExampleProgram {
    private static final Path SUPPLIED = Path.of("src/test/guide");
    private static final String SERVERS = "[\\w.]+:2181(,[\\w.]+:2181)*";
    private static final List<String> JVM_OPTIONS = List.of("-Xmx96m", "-XX:-UsePerfData");

    /** The Spring page describes listeners without code. */
    private static final String LISTENER = """
            @LeaderOnly
            @org.springframework.%s
            void receive(String order) {
                ledger.write("orders", order, CurrentLeadership.get().fencingToken());
            }
            """;

    /** The lock example is one operation, which the service repeats. */
    private static final String REPEATED = """
            while (Thread.currentThread().isAlive()) {
                %s
                work.rest();
            }
            """;

    private final TestedCheckout checkout;
    private final GuideScenario scenario;
    private final Path classes;
    private final String example;

    ExampleProgram(TestedCheckout checkout, GuideScenario scenario, Path directory) throws IOException {
        this.checkout = checkout;
        this.scenario = scenario;
        classes = Files.createDirectory(directory.resolve("program"));
        example = readExample();
        Files.copy(SUPPLIED.resolve("logback.xml"), classes.resolve("logback.xml"));
        if (scenario.isSpring()) {
            String yaml = checkout.blocks(scenario.page, "yaml").get(0);
            Files.writeString(classes.resolve("application.yaml"), yaml.replaceAll(SERVERS, "\\${SOAK_SERVERS}"));
        }
        compile();
    }

    /** Returns the code from the pages. */
    String example() {
        return example;
    }

    /** The candidate page opens a session in its first block, and uses it in the second. Other pages show only one of the two. */
    private String readExample() throws IOException {
        List<String> candidate = checkout.blocks(GuideScenario.CANDIDATE.page, "java");
        return switch (scenario) {
            case README, FENCING, STOPPING, SPRING_BOOT -> firstBlock();
            case CANDIDATE -> candidate.get(0) + candidate.get(1);
            case LAST_WILL -> {
                // Without code before its first section, the page promises a will to any session.
                String introduction = checkout.page(scenario.page).split("\n## ", 2)[0];
                yield (introduction.contains("```java") ? firstBlock() : candidate.get(0)) + candidate.get(1);
            }
            case JOBS -> candidate.get(0) + firstBlock();
            case RECIPES -> candidate.get(0) + REPEATED.formatted(firstBlock());
            case ACTIVEMQ -> LISTENER.formatted("jms.annotation.JmsListener(destination = \"orders\")");
            case KAFKA ->
                LISTENER.formatted("kafka.annotation.KafkaListener(topics = \"orders\", groupId = \"billing\")");
            case OTHER_LANGUAGES -> {
                String line = checkout.blocks(scenario.page, "console").get(0);
                yield line.substring("$ ".length(), line.indexOf(" -- "));
            }
        };
    }

    private String firstBlock() throws IOException {
        return checkout.blocks(scenario.page, "java").get(0);
    }

    private void compile() throws IOException {
        List<String> names = new ArrayList<>(List.of("Gate", "Ledger"));
        names.addAll(
                switch (scenario) {
                    case KAFKA -> List.of("SpringApp", "Producer", "KafkaBroker");
                    case ACTIVEMQ -> List.of("SpringApp", "Producer", "ActiveMqBroker");
                    case SPRING_BOOT -> List.of("SpringApp");
                    case OTHER_LANGUAGES -> List.of("Command");
                    default -> List.of("PlainApp", "Outbox");
                });
        // A reader adds this annotation only if the page asks for it.
        String annotations = checkout.page(scenario.page).contains("@EnableScheduling") ? "@EnableScheduling" : "";
        List<String> arguments =
                new ArrayList<>(List.of("-proc:none", "-parameters", "-cp", classPath(), "-d", classes.toString()));
        for (String name : names) {
            String source = Files.readString(SUPPLIED.resolve(name + ".java"))
                    .replace("// ANNOTATIONS", annotations)
                    .replace("// EXAMPLE", example.replaceAll('"' + SERVERS + '"', "servers"));
            assertThat(source).as("an address that the soak did not replace").doesNotContain(":2181");
            arguments.add(
                    Files.writeString(classes.resolve(name + ".java"), source).toString());
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new)))
                .as("%s", errors)
                .isZero();
    }

    /** A JVM starts faster with few jars, and Spring Boot would configure a broker whose jars it finds. */
    private String classPath() {
        String jars = "(zookeeper|netty|commons-io|slf4j|logback|HikariCP|postgresql|mariadb).*"
                + (scenario.isSpring() ? "|(spring-(?!jms|kafka)|jakarta.annotation|micrometer|snakeyaml).*" : "")
                + (scenario == GuideScenario.ACTIVEMQ ? "|.*(activemq|jms|hawtbuf|jackson).*" : "")
                + (scenario == GuideScenario.KAFKA ? "|(?!.*(activemq|jms)).*" : "");
        return classes + File.pathSeparator + checkout.classPath(jar -> jar.matches(jars));
    }

    /** Describes a JVM with one of the supplied main classes. */
    ProcessCommand java(String main, String... options) {
        List<String> all = new ArrayList<>(JVM_OPTIONS);
        all.addAll(List.of(options));
        return ProcessCommand.java(classPath(), "app." + main, all);
    }

    /** Describes one instance of the service. */
    ProcessCommand instance(String servers, String databaseUrl, List<String> springProperties) {
        ProcessCommand command;
        if (scenario == GuideScenario.OTHER_LANGUAGES) {
            command = ProcessCommand.shell("exec " + example.replaceAll(SERVERS, servers) + " -- \"$@\"")
                    .arguments("sh", ProcessCommand.JAVA, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
                    .arguments(JVM_OPTIONS)
                    .arguments("-cp", classPath(), "app.Command")
                    .firstOnPath(checkout.launcher().getParent())
                    .withJavaHome()
                    .env("SOAK_PID", String.valueOf(ProcessHandle.current().pid()));
        } else if (scenario.isSpring()) {
            command = java("SpringApp")
                    .arguments(
                            "--spring.datasource.url=" + databaseUrl, "--spring.datasource.hikari.maximum-pool-size=4")
                    .arguments(springProperties);
        } else {
            command = java("PlainApp");
        }
        return command.env("SOAK_SERVERS", servers).env("SOAK_DATABASE", databaseUrl);
    }
}
