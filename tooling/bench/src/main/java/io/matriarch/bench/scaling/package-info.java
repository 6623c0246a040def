/**
 * {@code matriarch bench scaling}: measures every recipe and every command that walks a tree at two sizes, compared with Curator or zkCli.
 * The rows are listed in {@code RecipeWorkloads} and {@code TreeRow}.
 */
@NullMarked
package io.matriarch.bench.scaling;

import org.jspecify.annotations.NullMarked;
