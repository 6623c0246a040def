package io.matriarch.core.quorum;

/**
 * The latest response of the external oracle that decides which of two servers may continue alone (ELECTION-3.9). The host does the
 * polling.
 *
 * <p>A response is valid only while it is needed, that is, while the other server is absent. Each new absence starts without a response.
 */
public final class Oracle {
    private boolean isNeeded = true;
    private Answer answer = Answer.NONE;

    private enum Answer {
        NONE,
        YES,
        NO
    }

    /** Whether the other server is absent, so that a response is needed. */
    public boolean isNeeded() {
        return isNeeded;
    }

    /** Sets whether the other server is absent. A change discards the last response. */
    public void setNeeded(boolean needed) {
        if (needed != isNeeded) {
            isNeeded = needed;
            answer = Answer.NONE;
        }
    }

    /** Records a response, if one is needed. */
    public void recordResponse(boolean isYes) {
        if (isNeeded) {
            answer = isYes ? Answer.YES : Answer.NO;
        }
    }

    /** Whether a response is needed and none has arrived yet. */
    public boolean isSilent() {
        return isNeeded && answer == Answer.NONE;
    }

    boolean letsGoOnAlone() {
        return isNeeded && answer == Answer.YES;
    }

    boolean namesTheOther() {
        return isNeeded && answer == Answer.NO;
    }
}
