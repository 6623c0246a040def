package io.matriarch.candidate.internal.will;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.harness.process.ProcessCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * A process with any number of sessions. It executes each line of its input, and then prints "done":
 *
 * <ul>
 *   <li>{@code open PATH SERVERS [KEY=VALUE...]} opens a session that holds the lock at the path. The key {@code digest} adds credentials.
 *   <li>{@code close PATH} closes that session.
 *   <li>{@code run COMMAND...} starts a child process.
 * </ul>
 */
public final class MortalService {
    static final int TIMEOUT_MILLIS = 600_000;

    private MortalService() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        Map<String, ElectionSession> sessions = new HashMap<>();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ", -1);
            switch (words[0]) {
                case "open" -> sessions.put(words[1], open(words));
                case "close" -> sessions.remove(words[1]).close();
                default ->
                    ProcessCommand.of(line.substring("run ".length()).split(" ", -1))
                            .start();
            }
            System.out.println("done");
        }
    }

    private static ElectionSession open(String[] words) throws InterruptedException {
        ZKClientConfig settings = new ZKClientConfig();
        CompletableFuture<Boolean> will = new CompletableFuture<>();
        ElectionSession.Builder builder = ElectionSession.builder(words[2])
                .sessionTimeout(Duration.ofMillis(TIMEOUT_MILLIS))
                .clientConfig(settings)
                // A slow handshake also causes a warning, which must not be mistaken for the reply.
                .onWarning(text -> (text.contains("last will") ? System.out : System.err).println(text))
                .onLastWillChange(will::complete);
        for (int i = 3; i < words.length; i++) {
            String[] setting = words[i].split("=", 2);
            if (setting[0].equals("digest")) {
                builder.addAuth("digest", setting[1]);
            } else {
                settings.setProperty("zookeeper." + setting[0], setting[1]);
            }
        }
        ElectionSession session = builder.start();
        var _ = session.lock(words[1]).acquire();
        will.join();
        return session;
    }
}
