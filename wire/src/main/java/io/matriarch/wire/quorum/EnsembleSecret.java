package io.matriarch.wire.quorum;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import org.jspecify.annotations.Nullable;

/**
 * The secret for session passwords that an ensemble has generated for itself (ZAB-23). SESSIONSECRET and the stored file have its text.
 *
 * @param value 64 hexadecimal digits; empty if the state has no value
 */
public record EnsembleSecret(State state, String value) {
    public static final EnsembleSecret NONE = new EnsembleSecret(State.NONE, "");
    public static final EnsembleSecret LOST = new EnsembleSecret(State.LOST, "");

    /** The number of random bytes in a value. */
    public static final int VALUE_BYTES = 32;

    private static final String RETIRED_SUFFIX = " retired";

    /** The use that a server makes of the secret. */
    public enum State {
        /** The ensemble was migrated, is from an earlier release, or started with a secret file. */
        NONE,
        /** The ensemble has a secret, but this server's file is damaged. */
        LOST,
        /** The secret issues all passwords. */
        ACTIVE,
        /** A member can use only ZooKeeper's passwords, so all servers issue those. The secret still verifies earlier passwords. */
        RETIRED
    }

    public static EnsembleSecret active(String value) {
        return new EnsembleSecret(State.ACTIVE, value);
    }

    public boolean hasValue() {
        return state == State.ACTIVE || state == State.RETIRED;
    }

    /** Returns the secret after a change to ZooKeeper's passwords. */
    public EnsembleSecret retired() {
        return hasValue() ? new EnsembleSecret(State.RETIRED, value) : NONE;
    }

    /** Returns the value, followed by the word {@code retired} if that is the state. */
    public String text() {
        return state == State.RETIRED ? value + RETIRED_SUFFIX : value;
    }

    /** Throws MalformedException unless {@code text} is that of a secret with a value. */
    public static EnsembleSecret parse(String text) {
        boolean isRetired = text.endsWith(RETIRED_SUFFIX);
        String value = isRetired ? text.substring(0, text.length() - RETIRED_SUFFIX.length()) : text;
        if (!value.matches("[0-9a-f]{" + 2 * VALUE_BYTES + "}")) {
            throw new MalformedException("invalid session secret");
        }
        return new EnsembleSecret(isRetired ? State.RETIRED : State.ACTIVE, value);
    }

    public QuorumPacket packet() {
        return new QuorumPacket(PacketType.SESSIONSECRET, 0, Bytes.utf8(text()), null);
    }

    public static EnsembleSecret decode(@Nullable Bytes data) {
        return parse(data == null ? "" : data.asUtf8());
    }

    // The generated methods use invokedynamic, which is slow to link during startup.
    @Override
    public boolean equals(Object other) {
        return other instanceof EnsembleSecret that && state == that.state && value.equals(that.value);
    }

    @Override
    public int hashCode() {
        return state.name().hashCode();
    }

    /** Omits the value, so that no log or trace has it. */
    @Override
    public String toString() {
        return state.name();
    }
}
