package io.matriarch.provision.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.isolation.IsolationRule;
import io.matriarch.provision.directory.App;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PolicyDraftTest {
    private static final String BILLING = "private /billing x509:CN=billing";
    private static final String REPORTS = "private /reports x509:CN=reports";
    private static final String GRANT = "grant r /billing/leader x509:CN=reports";
    private static final String ADMIN = "administrator x509:CN=ann";
    private static final String REVOKED = "revoked 100 x509:CN=reports";
    private static final long RECORDED = 5;
    private static final long NOW = 1_000;

    private static final List<App> APPS = List.of(
            new App(
                    "reports",
                    App.Kind.APP,
                    "/reports",
                    null,
                    false,
                    List.of(REPORTS, GRANT, REVOKED),
                    App.Share.UNLIMITED),
            new App("ann", App.Kind.ADMIN, null, null, false, List.of(ADMIN), App.Share.UNLIMITED));

    private static PolicyDraft restored(@Nullable String text) {
        PolicyDraft draft = new PolicyDraft(text, true);
        draft.restore(APPS, RECORDED);
        return draft;
    }

    private static List<String> lines(PolicyDraft draft) {
        return draft.text(0).lines().skip(1).toList();
    }

    @Test
    void oldDirectory_addsOnlyProtection() {
        for (String marker : List.of("# revision 5\n", "# revision 6\n", "")) {
            assertThat(lines(restored(marker + "# mine\n" + BILLING + "\nunknown rule")))
                    .as(marker)
                    .containsExactly("# mine", BILLING, "unknown rule", REPORTS, REVOKED);
        }
    }

    @Test
    void revocations_onlyGrow() {
        String later = "revoked 200 x509:CN=reports";
        assertThat(lines(restored("# revision 4\n" + later))).contains(later).doesNotContain(REVOKED);
        assertThat(lines(restored("# revision 6\nrevoked 50 x509:CN=reports"))).containsExactly(REPORTS, REVOKED);
    }

    @Test
    void restoredEnsemble_getsTheRecordedGrantsAndRoles_andKeepsTheRulesOfOtherNames() {
        String foreign = "grant r /billing x509:CN=other";
        PolicyDraft draft =
                restored(String.join("\n", "# revision 4", BILLING, foreign, "grant w /billing x509:CN=reports"));
        assertThat(lines(draft)).containsExactlyInAnyOrder(BILLING, foreign, REPORTS, GRANT, REVOKED, ADMIN);
        assertThat(draft.revision(NOW)).isEqualTo(RECORDED);
    }

    @Test
    void lostPolicy_getsNoGrantThatWouldMakeItInvalid() {
        assertThat(lines(restored(null))).containsExactly(REPORTS, REVOKED, ADMIN);
    }

    @Test
    void revision_growsOnlyWithAChange_evenIfTheClockIsBehind() {
        PolicyDraft draft = restored("# revision 2000");
        assertThat(draft.revision(NOW)).isEqualTo(2000);
        draft.add(IsolationRule.parse(ADMIN));
        assertThat(draft.revision(NOW)).isEqualTo(2001);
    }
}
