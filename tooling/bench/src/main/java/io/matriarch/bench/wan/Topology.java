package io.matriarch.bench.wan;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The sites of an ensemble and the round-trip times (RTT) between them. The first site has the highest server ids, so it usually wins the
 * first ZooKeeper election.
 * @param sites the number of servers in each site
 * @param rttMillis the RTT between two sites
 * @param lastSiteRttMillis the RTT between the last site and each other site
 * @param jitterMillis the maximum deviation of an RTT between sites
 */
record Topology(List<Integer> sites, double rttMillis, double lastSiteRttMillis, double jitterMillis) {
    /** The RTT within a site. */
    static final double LOCAL_RTT_MILLIS = 0.2;

    int servers() {
        return sites.stream().mapToInt(Integer::intValue).sum();
    }

    List<Integer> sids() {
        return IntStream.rangeClosed(1, servers()).boxed().toList();
    }

    /** Returns the index of the server's site. */
    int site(int sid) {
        int site = 0;
        for (int above = servers() - sid; above >= sites.get(site); site++) {
            above -= sites.get(site);
        }
        return site;
    }

    /** Returns the servers in the site of this server, including itself. */
    List<Integer> siteOf(int sid) {
        return sids().stream().filter(other -> site(other) == site(sid)).toList();
    }

    double rttMillis(int from, int to) {
        if (site(from) == site(to)) {
            return LOCAL_RTT_MILLIS;
        }
        return Math.max(site(from), site(to)) == sites.size() - 1 ? lastSiteRttMillis : rttMillis;
    }

    double jitterMillis(int from, int to) {
        return site(from) == site(to) ? 0 : jitterMillis;
    }

    /** Returns the follower whose ack completes a quorum if the nearest of the running servers respond first. */
    int decidingFollower(int leader, List<Integer> running) {
        return running.stream()
                .filter(sid -> sid != leader)
                .sorted((a, b) -> Double.compare(rttMillis(leader, a), rttMillis(leader, b)))
                .toList()
                .get(servers() / 2 - 1);
    }

    /** Returns the follower in the first site that is not the leader's. */
    int remoteFollower(int leader) {
        return sids().stream()
                .filter(sid -> site(sid) != site(leader))
                .max(Integer::compare)
                .orElseThrow();
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%s servers, RTT %s ms%s%s",
                sites.stream().map(String::valueOf).collect(Collectors.joining("+")),
                rttMillis,
                lastSiteRttMillis == rttMillis ? "" : " (" + lastSiteRttMillis + " ms to the last site)",
                jitterMillis == 0 ? "" : ", jitter " + jitterMillis + " ms");
    }
}
