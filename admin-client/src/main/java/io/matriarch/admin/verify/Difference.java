package io.matriarch.admin.verify;

/**
 * A znode that differs between a server and the leader.
 *
 * @param what the kind of difference: "data", "Stat", "ACL", "missing" or "not expected"
 * @param atLeader the leader's value, on one line
 * @param atServer the server's value, on one line
 */
public record Difference(String path, String what, String atLeader, String atServer) {}
