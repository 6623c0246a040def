package io.matriarch.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a method only on the instance that leads.
 *
 * <p>The calling thread is interrupted when leadership ends. This instance keeps its znode until the method has returned, so another
 * instance takes over earlier only if the session expires. {@link CurrentLeadership} provides the fencing token.
 *
 * <p>The method must return {@code void} or {@link java.util.Optional} (empty if the call is skipped), and must not be private, static
 * or final. A {@code void} method needs {@link #throwIfSkipped} or {@link #returnIfSkipped}, unless it is a timer, a listener, a runner
 * or a handler. A call through {@code this} must come from a guarded method of the same election. Otherwise the application does not start.
 *
 * <p>Two kinds of calls are made later instead of being skipped. A runner or a listener for a startup event runs when this instance first
 * leads. The last skipped call of a {@code fixedDelay} or {@code fixedRate} timer is made when this instance becomes the leader.
 *
 * <p>The container of a JMS, Kafka or RabbitMQ listener runs only on the leader. A web handler responds with 503 on other instances.
 *
 * <p>On a class, the annotation applies to every instance method that is not private, except those of {@link Object} and lifecycle
 * callbacks. Listeners in such a class also receive the events that never reach a leader, such as {@code ContextClosedEvent}. The guard
 * never skips {@code SteppedDown} or {@link OverrunEvent}. Every other call of such a listener is guarded.
 *
 * <p>The rules for each kind of caller, for fenced transactions and for the startup checks are in docs/reference/leader-only.md.
 */
@Documented
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface LeaderOnly {
    /**
     * The name of a separate election, or its absolute path. Methods with the same name share a leader. The default is the application's
     * election. May contain {@code ${...}} placeholders.
     *
     * <p>A named election is at {@code PATH-elections/NAME}. A method that hangs there does not delay the handover of others. The instance
     * that joins first leads; to spread work evenly, use {@code ElectionSession.share}.
     */
    String value() default "";

    /**
     * Whether a call by other code throws an {@link IllegalStateException} if this instance does not lead. Spring's own calls of timers,
     * event listeners and runners are not affected. A message listener that lets the exception pass uses up a delivery attempt.
     */
    boolean throwIfSkipped() default false;

    /**
     * Whether a call by other code returns normally if this instance does not lead. The work is not passed to the leader. Without this, a
     * {@code void} timer, event listener or runner throws when other code calls it. Message listeners and web handlers always throw.
     */
    boolean returnIfSkipped() default false;
}
