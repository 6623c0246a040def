package io.matriarch.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/** Moves tests to {@code bin/release-check}: planted defects, exhaustive combinations, and runs of the benchmarks. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag(ReleaseTier.TAG)
public @interface ReleaseTier {
    String TAG = "release";
}
