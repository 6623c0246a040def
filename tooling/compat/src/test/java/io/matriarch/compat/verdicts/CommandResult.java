package io.matriarch.compat.verdicts;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * The verdict of one call.
 *
 * @param serverId the server that the call is about, if the command takes one
 * @param output the standard output, or the standard error of a failed {@code backup} of 0.3.0, which prints its JSON there
 */
record CommandResult(ReportingCommand command, int serverId, int exitCode, String output) {
    /** Returns the last line of the output, or a missing node if it is not a JSON object. */
    JsonNode json() {
        try {
            JsonNode last = JsonMapper.shared().readTree(output.strip().lines().reduce("", (_, later) -> later));
            return last.isObject() ? last : MissingNode.getInstance();
        } catch (JacksonException notJson) {
            return MissingNode.getInstance();
        }
    }

    @Override
    public String toString() {
        return "'" + command.arguments(serverId) + "' exited with " + exitCode;
    }
}
