/**
 * Drop-in replacements for the test servers of Apache Curator (curator-test). Class and method names are the same, so a test only needs to
 * change its imports. This package needs neither Curator nor the ZooKeeper client.
 *
 * <p>Compat: accessors have Curator's names.
 */
@NullMarked
package io.matriarch.testkit.curator;

import org.jspecify.annotations.NullMarked;
