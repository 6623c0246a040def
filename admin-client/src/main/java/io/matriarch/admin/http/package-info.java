/** HTTP for tools: the client of a server's admin port, and the endpoint for a tool's own probes and metrics. */
@NullMarked
package io.matriarch.admin.http;

import org.jspecify.annotations.NullMarked;
