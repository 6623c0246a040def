package io.matriarch.sim.disk;

/** Thrown when power is lost during a disk operation. It is an Error so that the storage code does not handle it as a disk failure. */
public final class PowerLoss extends Error {
    private static final long serialVersionUID = 1;

    PowerLoss(String during) {
        super("power lost during " + during, null, false, false);
    }
}
