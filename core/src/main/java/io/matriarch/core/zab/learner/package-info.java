/**
 * The follower's and observer's side of Zab, from LEADERINFO until the connection closes ({@link io.matriarch.core.zab.learner.Learner}).
 */
package io.matriarch.core.zab.learner;
