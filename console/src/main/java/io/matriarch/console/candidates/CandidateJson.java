package io.matriarch.console.candidates;

import io.matriarch.admin.leader.CandidateZnode;
import io.matriarch.console.znode.ZnodeJson;
import io.matriarch.wire.text.Hex;
import tools.jackson.databind.node.ObjectNode;

/** The API's form of a candidate. */
public final class CandidateJson {
    private CandidateJson() {}

    public static void into(ObjectNode node, CandidateZnode candidate) {
        node.put("name", candidate.name())
                .put("path", candidate.path())
                .put("session", Hex.of(candidate.stat().getEphemeralOwner()))
                .put("token", Long.toString(candidate.stat().getCzxid()))
                .put("sinceMillis", candidate.stat().getCtime());
        ZnodeJson.data(candidate.addIdentityTo(node), candidate.data().toByteArray());
    }
}
