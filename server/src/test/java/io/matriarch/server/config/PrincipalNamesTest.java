package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What access lists call a principal (SURFACE-8.2). */
class PrincipalNamesTest {
    private static String name(String rules, String principal) {
        return PrincipalNames.of(rules, false, false).idOf(principal, "HERE");
    }

    @Test
    void hostAndRealmStay_unlessTheyAreRemoved() {
        for (String principal : new String[] {"zk/host@HERE", "ann@HERE", "ann"}) {
            assertThat(PrincipalNames.of("DEFAULT", true, true).idOf(principal, "HERE"))
                    .isEqualTo(principal);
        }
        assertThat(PrincipalNames.of("DEFAULT", false, true).idOf("zk/host@HERE", "HERE"))
                .isEqualTo("zk@HERE");
        assertThat(PrincipalNames.of("DEFAULT", true, false).idOf("zk/host@HERE", "HERE"))
                .isEqualTo("zk/host");
    }

    @ParameterizedTest
    @CsvSource({
        "DEFAULT, ann@HERE, ann",
        "DEFAULT, ann@ELSEWHERE, ann@ELSEWHERE",
        "RULE:[1:$1@$0](.*@ELSEWHERE)s/@.*// DEFAULT, ann@ELSEWHERE, ann",
        "RULE:[1:$1@$0](.*@ELSEWHERE)s/@.*// DEFAULT, ann@HERE, ann",
        "RULE:[2:$1-$2]s/a/b/g, nana/a@HERE, nbnb-b",
        "RULE:[2:$1-$2]s/a/b/, nana/a@HERE, nbna-a",
        "RULE:[2:$1]s/(.)(.*)/$2$1/, abc/host@HERE, bca",
        // Its result is no simple name, and later rules are not asked.
        "RULE:[1:$1@$0] DEFAULT, ann@HERE, ann@HERE"
    })
    void firstRuleThatFits_counts(String rules, String principal, String name) {
        assertThat(name(rules, principal)).isEqualTo(name);
    }

    @ParameterizedTest
    @CsvSource({
        "default, is not a valid rule",
        "DEFAULT RULE, is not a valid rule",
        "RULE:[1:$2], refers to $2",
        "RULE:[1:$1](*), invalid pattern",
        "RULE:[1:$1]s/a/$1/, invalid replacement"
    })
    void wrongRulesAreNamed(String rules, String why) {
        assertThatThrownBy(() -> PrincipalNames.of(rules, true, true))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(why);
    }
}
