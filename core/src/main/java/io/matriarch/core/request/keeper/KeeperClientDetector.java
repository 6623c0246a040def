package io.matriarch.core.request.keeper;

import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Request;

/** Recognizes ClickHouse on one connection by the way in which it reads Keeper's feature flags or API version. */
public final class KeeperClientDetector {
    private boolean hasReadFlags;

    /** Whether the client tested for those paths with exists, which ClickHouse never does. */
    private boolean hasProbedFlags;

    /** Records a read of a virtual path and its outcome. */
    void observe(Request read, int err) {
        hasReadFlags |= read instanceof Request.GetData && err == ErrorCode.OK;
        hasProbedFlags |= read instanceof Request.Exists;
    }

    /** Whether the client is treated as ClickHouse, which expects Keeper's form of a multi-read (KEEPER-5). */
    public boolean isKeeperClient() {
        return hasReadFlags && !hasProbedFlags;
    }
}
