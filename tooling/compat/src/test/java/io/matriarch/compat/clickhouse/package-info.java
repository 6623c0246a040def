/** Tests with ClickHouse's own ZooKeeper client, which npm's {@code chdb} embeds. docs/internals/testing.md has the command. */
@NullMarked
package io.matriarch.compat.clickhouse;

import org.jspecify.annotations.NullMarked;
