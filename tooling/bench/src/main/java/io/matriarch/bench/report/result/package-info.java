/** The results of the experiments, stored as JSON so that an interrupted report can resume. */
@NullMarked
package io.matriarch.bench.report.result;

import org.jspecify.annotations.NullMarked;
