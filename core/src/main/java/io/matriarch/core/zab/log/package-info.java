/**
 * The replicated state: the log and its commit point, acceptedEpoch and currentEpoch, the membership, and the durability gate. This package
 * does not depend on the leader or learner code.
 */
package io.matriarch.core.zab.log;
