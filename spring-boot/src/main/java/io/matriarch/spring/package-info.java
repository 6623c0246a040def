/**
 * The Spring Boot starter. Start with {@link io.matriarch.spring.LeaderOnly} and {@link io.matriarch.spring.ScheduledOnce}; the manual is
 * docs/guide/spring-boot.md.
 *
 * <p>May use: the candidate library, Micrometer, and the API that Spring Boot 3.5 and 4 have in common. The web and
 * messaging libraries are optional.
 */
@NullMarked
package io.matriarch.spring;

import org.jspecify.annotations.NullMarked;
