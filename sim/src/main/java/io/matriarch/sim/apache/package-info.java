/**
 * A model of ZooKeeper servers, including their delays and bugs, for simulating mixed ensembles. It is written directly from the
 * specification and independently of Matriarch's core. It shares only the tree, transaction preparation and session tracking.
 * <p>The model omits bugs that no peer could prevent; {@link io.matriarch.sim.apache.ApacheServer} lists them.
 * <p>Source: ELECTION-3, ELECTION-6; ZAB-7 to ZAB-11. May use: wire, core's tree, {@code sim.time}, {@code sim.net}, {@code
 * sim.check}.
 */
package io.matriarch.sim.apache;
