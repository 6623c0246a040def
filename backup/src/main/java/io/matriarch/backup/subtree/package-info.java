/**
 * Saves and writes subtrees for {@code matriarch restore} and the shell's {@code export} and {@code import} commands.
 *
 * <p>{@code SubtreeReader} and {@code SubtreeWriter} handle the JSON file that {@code matriarch help shell} describes, one znode at a time.
 * {@code SubtreePlanner} compares any source with a running ensemble, and {@code PlanExecutor} writes the difference through
 * client requests.
 */
@NullMarked
package io.matriarch.backup.subtree;

import org.jspecify.annotations.NullMarked;
