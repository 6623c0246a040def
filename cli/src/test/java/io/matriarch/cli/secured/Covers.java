package io.matriarch.cli.secured;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Names what a test exercises, for {@link SecuredCoverageTest}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@interface Covers {
    /** Entries such as {@code command ensemble status}. {@code {0}} stands for the first column of each row of the test's text block. */
    String[] value();
}
