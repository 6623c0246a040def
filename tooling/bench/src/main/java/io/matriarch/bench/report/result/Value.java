package io.matriarch.bench.report.result;

/**
 * One measured value of a metric.
 * @param at the x position on the curve; 0 for a table row
 * @param cpuMicros the total server CPU time per operation; 0 if not applicable
 */
public record Value(ReportMetric metric, double at, double value, double cpuMicros) {}
