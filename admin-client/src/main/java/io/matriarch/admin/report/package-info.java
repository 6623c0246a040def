/** The means by which tools report to an operator without knowing the terminal: progress, word wrapping and hints. */
@NullMarked
package io.matriarch.admin.report;

import org.jspecify.annotations.NullMarked;
