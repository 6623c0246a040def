package io.matriarch.candidate.rolling;

/** An object of either library version that closes without a checked exception. */
public interface Resource extends AutoCloseable {
    @Override
    void close();
}
