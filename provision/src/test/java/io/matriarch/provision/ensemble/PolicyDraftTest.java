package io.matriarch.provision.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.isolation.IsolationRule;
import io.matriarch.provision.directory.App;
import io.matriarch.provision.ensemble.PolicyDraft.Validity;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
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
    void handWrittenRevocation_returnsAfterARestore_butNotAfterItsRemovalByHand() {
        String byHand = "revoked all x509:CN=contractor";
        PolicyDraft seen = new PolicyDraft("# revision 5\n" + BILLING + "\n" + byHand, true);
        seen.recall(IsolationPolicy.parse(Bytes.utf8(BILLING)), RECORDED);
        long revision = seen.revision(NOW);

        PolicyDraft restored = new PolicyDraft("# revision 5\n" + BILLING, true);
        restored.recall(seen.policy(), revision);
        assertThat(lines(restored)).contains(byHand);

        PolicyDraft edited = new PolicyDraft("# revision " + revision + "\n" + BILLING, true);
        edited.recall(seen.policy(), revision);
        assertThat(lines(edited)).doesNotContain(byHand);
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
    void backup_getsNoFurtherOwner_andNoProtectionFromAnOlderDirectory() {
        List<IsolationRule> recorded = Stream.of("private /billing x509:CN=former", REPORTS, GRANT, ADMIN, REVOKED)
                .map(IsolationRule::parse)
                .toList();
        PolicyDraft same = new PolicyDraft("# revision 5\n" + BILLING, true);
        PolicyDraft newer = new PolicyDraft("# revision 6\n" + BILLING, true);

        same.protect(recorded, RECORDED);
        newer.protect(recorded, RECORDED);

        assertThat(lines(same)).containsExactly(BILLING, REPORTS, REVOKED);
        assertThat(lines(newer)).containsExactly(BILLING);
    }

    @Test
    void lostPolicy_getsNoGrantThatWouldMakeItInvalid() {
        assertThat(lines(restored(null))).containsExactly(REPORTS, REVOKED, ADMIN);
    }

    @Test
    void everySubjectOfAName_isKnownWithoutADirectory() {
        String first = "CN=billing,OU=Sales,O=Example Inc";
        String second = "CN=billing,O=Example Inc";
        PolicyDraft added = new PolicyDraft(
                "private /billing x509:" + first + "\nprivate /billing x509:" + second,
                true,
                Map.of(first, "billing", second, "billing"));
        PolicyDraft draft = new PolicyDraft(added.text(1), true);

        assertThat(draft.identitiesOf("billing")).extracting(Id::id).containsExactly(first, second);
        draft.add(AppRevocation.coveringAll(draft, "billing", new Id("x509", second), false));
        assertThat(draft.validityOf("billing")).isEqualTo(Validity.ACTIVE);
        draft.add(AppRevocation.coveringAll(draft, "billing", new Id("x509", first), false));
        assertThat(draft.validityOf("billing")).isEqualTo(Validity.REVOKED);
    }

    @Test
    void certificatesWithOneStart_areBothRemembered() {
        Id subject = new Id("x509", "CN=billing");
        PolicyDraft added = new PolicyDraft(BILLING, true);
        added.certificates().add("billing", subject, false, 100, "aa");
        added.certificates().add("billing", subject, false, 100, "bb");
        KnownCertificates known = new PolicyDraft(added.text(1), true).certificates();

        assertThat(known.hasOtherFrom(subject, 100, "bb")).isTrue();
        known.add("billing", subject, false, 101, "cc");
        known.add("billing", subject, false, 100, "aa");
        assertThat(known.hasOtherFrom(subject, 101, "cc")).isFalse();
        assertThat(known.lines()).hasSize(1);
    }

    @Test
    void revocation_coversACertificateFromAClockThatIsAhead() {
        Id subject = new Id("x509", "CN=billing");
        long future = 1L << 40;
        PolicyDraft draft = new PolicyDraft(BILLING, true);
        draft.certificates().add("billing", subject, true, future, "aa");

        assertThat(AppRevocation.coveringAll(draft, "billing", subject, true).upToSeconds())
                .isEqualTo(future);
    }

    @Test
    void revocationWithoutAKnownCertificate_leavesTheStateUnknown() {
        assertThat(new PolicyDraft(REPORTS + "\n" + REVOKED, true).validityOf("reports"))
                .isEqualTo(Validity.UNKNOWN);
    }

    @Test
    void removal_survivesAnOldDirectory_andARestore_andIsOnlyACommentForServers() {
        String revoked = "revoked 200 x509:CN=ann";
        PolicyDraft removed =
                restored("# revision 6\n# removed admin ann\n# certificate ann issued 150 aa x509:CN=ann\n" + revoked);
        App ann = removed.requireApp("ann");
        assertThat(ann.custody()).isEqualTo(App.Custody.REMOVED);
        assertThat(lines(removed)).doesNotContain(ADMIN);
        assertThat(IsolationPolicy.parse(Bytes.utf8(removed.text(6))).problems())
                .isEmpty();

        PolicyDraft older = new PolicyDraft("# revision 4\n" + ADMIN, true);
        older.restore(List.of(ann), 6);
        assertThat(lines(older)).containsExactlyInAnyOrder("# removed admin ann", revoked);
    }

    @Test
    void revision_growsOnlyWithAChange_evenIfTheClockIsBehind() {
        PolicyDraft draft = restored("# revision 2000");
        assertThat(draft.revision(NOW)).isEqualTo(2000);
        draft.add(IsolationRule.parse(ADMIN));
        assertThat(draft.revision(NOW)).isEqualTo(2001);
    }
}
