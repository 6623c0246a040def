package io.matriarch.bench.soak.endurance;

import io.matriarch.bench.soak.framework.Checks;
import io.matriarch.harness.client.RawSession;
import io.matriarch.wire.Acl;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * Plants a leak of each {@link Measure} in the running processes, to show that the check finds it. {@link LeakAgent} leaks six of them,
 * each in one process. The series leak on all servers, which keep some for each top-level znode.
 */
final class PlantedLeaks implements AutoCloseable {
    static final Map<Measure, String> AGENTS = Map.of(
            Measure.LIVE_HEAP, "server 1",
            Measure.RESIDENT_MEMORY, "backup",
            Measure.THREADS, "fleet",
            Measure.DESCRIPTORS, "server 2",
            Measure.LOG_LINES, "backup",
            Measure.FILES, "server 3");

    private static final int ZNODES = 3;

    private final Administrator administrator;
    private final List<Socket> agents = new ArrayList<>();
    private int znodes;

    PlantedLeaks(Administrator administrator) {
        this.administrator = administrator;
    }

    void attach(List<Subject> subjects, Path scratch) throws IOException {
        Path jar = writeAgent(scratch.resolve("leak-agent.jar"));
        int timeoutMillis = (int) Checks.TIMEOUT.toMillis();
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            listener.setSoTimeout(timeoutMillis);
            for (Subject subject : subjects) {
                for (Measure measure : Measure.values()) {
                    if (subject.name.equals(AGENTS.get(measure))) {
                        String options = "\"" + measure + "," + listener.getLocalPort() + "," + subject.home + "\"";
                        ProcessMeter.jcmd(subject.pid(), "JVMTI.agent_load", "\"" + jar + "\"", options)
                                .run()
                                .checked();
                        Socket agent = listener.accept();
                        agents.add(agent);
                        agent.setSoTimeout(timeoutMillis);
                    }
                }
            }
        }
    }

    /** Leaks one cycle's portion of each measure. */
    void leak() throws IOException {
        for (Socket agent : agents) {
            agent.getOutputStream().write(0);
            Checks.require(agent.getInputStream().read() == 0, "a leak agent has failed");
        }
        try (RawSession session = administrator.openSession(1)) {
            for (int i = 0; i < ZNODES; i++) {
                session.call(SessionRequests.create("/planted-" + znodes++, SessionRequests.PERSISTENT, Acl.OPEN));
            }
            session.call(new Request.CloseSession());
        }
    }

    private static Path writeAgent(Path jar) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Agent-Class", LeakAgent.class.getName());
        String entry = LeakAgent.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
                InputStream code = Objects.requireNonNull(LeakAgent.class.getResourceAsStream("/" + entry))) {
            out.putNextEntry(new JarEntry(entry));
            code.transferTo(out);
        }
        return jar;
    }

    @Override
    public void close() throws IOException {
        for (Socket agent : agents) {
            agent.close();
        }
    }
}
