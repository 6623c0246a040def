/**
 * {@code matriarch bench --report DIR}: runs experiments, stores their results as JSON and renders them as an HTML page.
 * <p>Start reading at {@code ReportRun}. Uses {@code bench.ensemble} and {@code bench.load}.
 */
@NullMarked
package io.matriarch.bench.report;

import org.jspecify.annotations.NullMarked;
