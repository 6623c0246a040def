/**
 * Regression tests for ZooKeeper's security advisories, which SECURITY.md lists. Each check is written once. It must hold on Matriarch, and
 * fail on an affected ZooKeeper release.
 */
@NullMarked
package io.matriarch.compat.advisories;

import org.jspecify.annotations.NullMarked;
