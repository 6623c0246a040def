package io.matriarch.spring;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The basic {@code matriarch.candidate.*} properties. All properties are listed in docs/reference/libraries.md.
 *
 * @param servers the connect string, {@code host:port,host:port}
 * @param path the path of the application's election; by default {@code /services/} followed by {@code spring.application.name}
 * @param content the content of this instance's znode, often {@code host:port}
 * @param sessionTimeout the requested session timeout
 * @param ownWitness whether to start a witness process if the host has none; a witness closes the session when this process dies
 */
@ConfigurationProperties(CandidateProperties.PREFIX)
public record CandidateProperties(
        String servers, @Nullable String path, String content, Duration sessionTimeout, boolean ownWitness) {
    static final String PREFIX = "matriarch.candidate";

    /** Binds {@code servers} from a comma-separated string or from a list. */
    @ConstructorBinding
    CandidateProperties(
            @DefaultValue List<String> servers,
            @Nullable String path,
            @DefaultValue("") String content,
            @DefaultValue("10s") Duration sessionTimeout,
            @DefaultValue("true") boolean ownWitness) {
        this(String.join(",", servers), path, content, sessionTimeout, ownWitness);
    }
}
