package io.matriarch.bench.wan;

/**
 * One measurement.
 * @param multiple how many times slower the result is than its floor; NaN if the workload has no floor
 * @param leaderSite the site of the leader at the end of the measurement, from 1
 */
record WanResult(String system, WanWorkload workload, double value, double multiple, int leaderSite) {}
