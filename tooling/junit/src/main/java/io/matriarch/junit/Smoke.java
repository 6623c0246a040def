package io.matriarch.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/** Runs one test of a {@link VerifyTier} class in {@code mvn test}, because it shows that a main feature works. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Tag(Smoke.TAG)
public @interface Smoke {
    String TAG = "smoke";
}
