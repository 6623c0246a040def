package io.matriarch.bench.report.result;

/**
 * One measured value of a metric.
 * @param cpuMicros the total server CPU time per operation; 0 if not applicable
 */
public record Value(ReportMetric metric, double value, double cpuMicros) {}
