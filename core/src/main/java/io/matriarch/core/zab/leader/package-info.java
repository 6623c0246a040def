/**
 * The leader's side of Zab ({@link io.matriarch.core.zab.leader.Leader}), and the observer master, a follower that serves observers ({@link
 * io.matriarch.core.zab.leader.ObserverMaster}).
 */
package io.matriarch.core.zab.leader;
