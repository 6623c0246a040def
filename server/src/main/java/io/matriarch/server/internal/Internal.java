package io.matriarch.server.internal;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a class or member that is public only for other packages of Matriarch. A marked class, its nested classes and every member that
 * takes or returns one of them can change in any release. Classes in a package named {@code internal} need no annotation.
 *
 * <p>A marked member can also change in any release, unless {@code public-api.txt} lists it. Listed members were released without this
 * annotation, and remain for compatibility.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.CONSTRUCTOR, ElementType.METHOD, ElementType.FIELD})
public @interface Internal {}
