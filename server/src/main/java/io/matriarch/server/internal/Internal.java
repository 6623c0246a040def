package io.matriarch.server.internal;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a class or member in {@code server}, {@code server.auth} or {@code server.config} that is public only for other packages of
 * Matriarch. It can change in any release, as can its nested classes and every member that takes or returns one of them. The server's
 * other packages are internal as a whole, and need no annotation.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.CONSTRUCTOR, ElementType.METHOD, ElementType.FIELD})
public @interface Internal {}
