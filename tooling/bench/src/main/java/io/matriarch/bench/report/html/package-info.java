/** Renders stored results as an HTML page and as SVG charts. */
@NullMarked
package io.matriarch.bench.report.html;

import org.jspecify.annotations.NullMarked;
