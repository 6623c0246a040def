package io.matriarch.compat.advisories;

/** The advisories that concern a server, each with the check of its protective property. */
enum Advisory {
    CVE_2026_115448(AvailabilityChecks::deepTreeSurvivesRestart),
    CVE_2026_100302(AvailabilityChecks::multiReadIsBounded),
    CVE_2026_100300(AvailabilityChecks::malformedQuotasAreHarmless),
    CVE_2026_100252(KerberosChecks::clientKeepsItsIdentity),
    CVE_2026_100235(AclChecks::pendingAclAppliesToLaterWrites),
    CVE_2026_84501(DisclosureChecks::clientTextCreatesNoLogLine),
    CVE_2026_84439(DisclosureChecks::clientTextCreatesNoAuditField),
    CVE_2026_79993(AclChecks::clientCannotDeleteContainer),
    CVE_2026_59969(PeerChecks::hostIsVerifiedInFipsMode),
    CVE_2026_59739(AclChecks::restoredWatchesRespectAcls),
    CVE_2026_24281(PeerChecks::reverseDnsCanBeDisabled),
    CVE_2025_58457(AdminChecks::backupNeedsEveryPermission),
    CVE_2024_51504(AdminChecks::forwardedAddressIsIgnored),
    CVE_2024_23944(AclChecks::persistentWatchesRespectAcls),
    CVE_2023_44981(KerberosChecks::peerWithoutHostIsRejected),
    CVE_2019_0201(AclChecks::getAclHidesDigests),
    CVE_2018_8012(PeerChecks::unauthenticatedPeerIsRejected),
    CVE_2017_5637(DisclosureChecks::watchListingsAreOff);

    private interface Check {
        void run(TestedProduct product) throws Exception;
    }

    @SuppressWarnings("ImmutableEnumChecker") // a reference to a static method
    private final Check check;

    Advisory(Check check) {
        this.check = check;
    }

    /** Throws an {@link AssertionError} if the product lacks the property. */
    void check(TestedProduct product) throws Exception {
        check.run(product);
    }

    @Override
    public String toString() {
        return name().replace('_', '-');
    }
}
