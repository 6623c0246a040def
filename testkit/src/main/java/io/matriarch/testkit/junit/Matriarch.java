package io.matriarch.testkit.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Starts an ensemble for JUnit tests and injects it as a {@link io.matriarch.testkit.TestEnsemble} parameter. With a single server, the
 * parameter can also be a {@link io.matriarch.testkit.TestServer}.
 *
 * <pre>{@code
 * @Matriarch(servers = 3)
 * class FailoverTest {
 *     @Test
 *     void serviceSurvivesLeaderFailure(TestEnsemble ensemble) {
 *         ensemble.leader().kill();
 *         ...
 *     }
 * }
 * }</pre>
 *
 * <p>On a class, the annotation creates one ensemble that all tests share, unless {@link #isFresh} is set. Injected faults are cleared
 * after each test, but znodes are kept. On a method, it creates an ensemble for that test alone. If a test fails, the servers' transcript
 * is printed to standard error.
 *
 * <p>Tests and {@code @BeforeEach} and {@code @AfterEach} methods can take a {@code TestEnsemble} parameter, or a {@code TestServer} if
 * there is one server. With a shared ensemble, so can constructors and {@code @BeforeAll} methods.
 */
@Documented
@Inherited
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(MatriarchExtension.class)
public @interface Matriarch {
    /** The number of servers, from 1 to 31. A single server runs in standalone mode. */
    int servers() default 1;

    /** Whether each test in the class gets a new ensemble. */
    boolean isFresh() default false;

    /**
     * The servers' {@code tickTime} in milliseconds. Server timeouts scale with it: for example, an isolated leader steps down after 5
     * ticks.
     */
    int tickMillis() default 500;
}
