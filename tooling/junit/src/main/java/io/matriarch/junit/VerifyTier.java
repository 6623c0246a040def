package io.matriarch.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/** Moves tests to {@code mvn verify}, because they use sockets or processes, wait, or exceed the {@link WorkBudget}. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag(VerifyTier.TAG)
public @interface VerifyTier {
    String TAG = "verify";
}
