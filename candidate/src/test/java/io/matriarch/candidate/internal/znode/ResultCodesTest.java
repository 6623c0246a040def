package io.matriarch.candidate.internal.znode;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.Test;

class ResultCodesTest {
    /** An older client does not know the codes of newer servers, such as QUOTAEXCEEDED. */
    @Test
    void unknownNumber_isASystemError() {
        assertThat(ResultCodes.codeOf(-999)).isEqualTo(KeeperException.Code.SYSTEMERROR);
    }
}
