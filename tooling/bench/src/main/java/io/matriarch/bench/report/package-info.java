/** {@code matriarch bench --report DIR}: the experiments of the report. Start reading at {@code ReportRun}. */
@NullMarked
package io.matriarch.bench.report;

import org.jspecify.annotations.NullMarked;
