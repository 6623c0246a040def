package io.matriarch.core.port;

import io.matriarch.wire.Zxid;

/**
 * The facts about a recovered history that tell whether other servers can have more of it (ZAB-21, ZAB-22).
 *
 * @param isDeclaredNew whether an operator has declared that this empty server never had data, so that it may vote at once
 */
public record HistoryOrigin(StandaloneMark mark, boolean isDeclaredNew) {
    /** An ordinary member of an ensemble. */
    public static final HistoryOrigin MEMBER = new HistoryOrigin(StandaloneMark.NONE, false);

    /**
     * Marks a history that one server has continued without any other member.
     *
     * @param epoch the last epoch in which the server ran alone. The mark is void once currentEpoch is higher
     * @param sharedUpTo the last zxid from before it ran standalone, which former peers may also have; {@link Zxid#NONE} for an ensemble of
     *     one, which keeps its ID
     * @param isGuessed whether the mark was deduced from the files of an older release, which a member of an ensemble can also have
     */
    public record StandaloneMark(long epoch, Zxid sharedUpTo, boolean isGuessed) {
        public static final StandaloneMark NONE = new StandaloneMark(-1, Zxid.NONE, false);
    }
}
