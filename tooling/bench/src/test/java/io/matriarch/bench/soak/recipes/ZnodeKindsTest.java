package io.matriarch.bench.soak.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZnodeKindsTest {
    @ParameterizedTest
    @CsvSource({
        "plan, plan",
        "parts/3/_c_0d6f3c1e-bfbd-4a11-aedd-0123456789ab-write-0000000007, parts/*/_c_*-write-*",
        "_c_0d6f3c1e-bfbd-4a11-aedd-0123456789ab-4711@web~7f.example-candidate-0000000007, _c_*-candidate-*",
        "items/item-17-0000000042, items/item-*",
        "receipts/receipt-deadbeef-aeca-4fff-abcd-abcdefabcdef, receipts/receipt-*"
    })
    void kind_hidesNumbersAndIds(String path, String kind) {
        assertThat(ZnodeKinds.kindOf(path)).isEqualTo(kind);
    }
}
