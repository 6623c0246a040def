package io.matriarch.cli.history;

import io.matriarch.backup.archive.RestorableRange;
import io.matriarch.backup.history.HistoryPrinter;
import io.matriarch.backup.history.Incident;
import io.matriarch.server.history.SessionClient;
import io.matriarch.server.history.ZnodeChange;
import io.matriarch.server.history.ZnodeChange.Operation;
import io.matriarch.server.json.Json;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.text.Hex;
import io.matriarch.wire.txn.TxnHeader;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.node.ObjectNode;

/** Prints one JSON object per line, in ASCII. The field {@code type} is range, gap, change, deletion or overwrite. */
final class HistoryJson implements HistoryPrinter {
    private final ObjectWriter writer = Json.MAPPER.writer().with(JsonWriteFeature.ESCAPE_NON_ASCII);
    private final PrintWriter out;
    private final boolean showsContent;

    HistoryJson(PrintWriter out, boolean showsContent) {
        this.out = out;
        this.showsContent = showsContent;
    }

    @Override
    public void range(RestorableRange range) {
        print(object("range")
                .put("firstZxid", range.first().toString())
                .put("firstTime", time(range.firstMillis()))
                .put("lastZxid", range.last().toString())
                .put("lastTime", time(range.lastMillis())));
    }

    @Override
    public void gap(RestorableRange range, String problem) {
        print(object("gap").put("afterZxid", range.last().toString()).put("reason", problem));
    }

    @Override
    public void change(ZnodeChange change, Previous previous, @Nullable SessionClient client) {
        ObjectNode node = transaction("change", change.header(), client)
                .put("operation", change.operation().label())
                .put("path", change.path())
                .put("detail", change.detail() == null ? null : change.detail().label())
                .put("multi", change.isInMulti());
        if (change.hasData()) {
            node.put("sizeBytes", change.data() == null ? 0 : change.data().length());
        }
        if (change.acl() != null) {
            change.aclText().forEach(node.putArray("acl")::add);
        }
        if (showsContent && change.hasData()) {
            data(node, "data", "base64", change.data());
        }
        if (showsContent && change.operation() == Operation.SET_ACL) {
            ZnodeChange.text(previous.acl()).forEach(node.putArray("previousAcl")::add);
        } else if (showsContent && change.operation() != Operation.CREATE) {
            data(node, "previousData", "previousBase64", previous.data());
        }
        print(node);
    }

    @Override
    public void incident(Incident incident, @Nullable SessionClient client, String command) {
        print(transaction(
                        incident.kind() == Incident.Kind.DELETION ? "deletion" : "overwrite", incident.first(), client)
                .put("path", incident.path())
                .put("znodes", incident.znodes())
                .put("routine", incident.isRoutine())
                .put("lastZxid", incident.last().toString())
                .putPOJO(
                        "moreSessions",
                        incident.moreSessions().stream().map(Hex::of).toList())
                .put("restoreCommand", command));
    }

    private static void data(ObjectNode node, String textField, String binaryField, @Nullable Bytes data) {
        String text = ContentDiff.text(data);
        if (data != null && text == null) {
            node.put(binaryField, Base64.getEncoder().encodeToString(data.toByteArray()));
        } else {
            node.put(textField, data == null ? null : text);
        }
    }

    private ObjectNode transaction(String type, TxnHeader header, @Nullable SessionClient client) {
        ObjectNode node = object(type)
                .put("time", time(header.timeMillis()))
                .put("zxid", header.zxid().toString())
                .put("session", header.clientId() == 0 ? null : Hex.of(header.clientId()))
                .put("address", client == null ? null : client.address());
        if (client == null) {
            node.putNull("users");
        } else {
            client.users().forEach(node.putArray("users")::add);
        }
        return node;
    }

    private ObjectNode object(String type) {
        return Json.MAPPER.createObjectNode().put("type", type);
    }

    private static String time(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }

    private void print(ObjectNode node) {
        out.print(writer.writeValueAsString(node) + "\n");
    }
}
