package io.matriarch.compat.verdicts;

import static io.matriarch.compat.verdicts.Contradiction.Kind.FALSE_FAILURE;
import static io.matriarch.compat.verdicts.Contradiction.Kind.FALSE_SUCCESS;
import static io.matriarch.compat.verdicts.Contradiction.Kind.WITHHELD_SUCCESS;
import static io.matriarch.compat.verdicts.Contradiction.Kind.WRONG_OUTPUT;

import io.matriarch.compat.verdicts.EnsembleFacts.Condition;
import io.matriarch.compat.verdicts.EnsembleFacts.Data;
import io.matriarch.compat.verdicts.EnsembleFacts.Member;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Compares a command's exit code and JSON with the facts. It reads no sentence, and uses no class of the build under test. */
final class VerdictJudge {
    private static final int YES = 0;
    private static final int NO = 1;
    private static final int UNKNOWN = 2;
    private static final Map<String, Integer> EXIT_CODES =
            Map.of("done", YES, "not_done", NO, "partly_done", NO, "unknown", UNKNOWN);

    /** The latencies above which {@code status} warns. A stalled process exceeds them too, which the harness cannot rule out. */
    private static final long SLOW_MEDIAN_FSYNC_MICROS = 50_000;

    private static final long SLOW_MAX_FSYNC_MICROS = 1_000_000;

    private final CommandResult result;
    private final EnsembleFacts facts;
    private final JsonNode json;

    private VerdictJudge(CommandResult result, EnsembleFacts facts) {
        this.result = result;
        this.facts = facts;
        json = result.json();
    }

    /** Returns the most severe contradiction. For {@code transfer-leader}, the leader in the facts is the one after the call. */
    static Optional<Contradiction> judge(CommandResult result, EnsembleFacts facts) {
        VerdictJudge judge = new VerdictJudge(result, facts);
        if (result.exitCode() == YES) {
            return judge.refutationOfYes()
                    .map(fact -> new Contradiction(FALSE_SUCCESS, fact))
                    .or(judge::wrongOutput);
        }
        return judge.wrongOutput()
                .or(() -> judge.refutationOfNo().map(fact -> new Contradiction(FALSE_FAILURE, fact)))
                .or(() -> judge.reasonForSuccess().map(fact -> new Contradiction(WITHHELD_SUCCESS, fact)));
    }

    private Optional<String> refutationOfYes() {
        return switch (result.command()) {
            case STATUS ->
                facts.find(member -> member.isFaulty() || member.isUnreachable())
                        .map(Member::toString);
            case SAFE_TO_STOP ->
                when(
                        facts.lacksQuorumWithout(result.serverId()),
                        "the other voters are not a quorum: " + facts.members());
            case VERIFY, VERIFY_AS_SUPERUSER ->
                when(facts.data() == Data.DIFFERENT, "the servers' data differs")
                        .or(() -> facts.find(member -> member.isUnreachable()
                                        || member.condition() == Condition.NOT_SERVING
                                        || member.condition() == Condition.SEPARATE)
                                .map(Member::toString));
            case TOP ->
                facts.find(Member::isUnreachable)
                        .map(Member::toString)
                        .or(() -> when(
                                json.path("servers").size() < facts.members().size(),
                                "the result lacks some of the "
                                        + facts.members().size() + " members"));
            case TRANSFER_LEADER -> when(facts.isLedByAnotherThan(result.serverId()), "another server leads");
            case VERIFY_BACKUP -> Optional.empty();
            case VERIFY_TRUNCATED_BACKUP -> Optional.of("the log lacks the last transaction of the backup");
        };
    }

    private Optional<String> refutationOfNo() {
        if (result.exitCode() != NO) {
            return Optional.empty();
        }
        return switch (result.command()) {
            case VERIFY, VERIFY_AS_SUPERUSER -> when(facts.data() == Data.EQUAL, "no server has other data");
            case TRANSFER_LEADER -> when(facts.isLedBy(result.serverId()), "the target leads");
            case VERIFY_BACKUP -> Optional.of("the backup is intact");
            case STATUS, SAFE_TO_STOP, TOP, VERIFY_TRUNCATED_BACKUP -> Optional.empty();
        };
    }

    private Optional<String> reasonForSuccess() {
        return switch (result.command()) {
            case STATUS -> when(facts.isHealthy() && !reportsSlowFsync(), "the ensemble is healthy");
            case SAFE_TO_STOP ->
                when(
                        (result.exitCode() == NO ? facts.isSound() : facts.isHealthy())
                                && !facts.lacksQuorumWithout(result.serverId()),
                        "all members serve, and the other voters are a quorum");
            case VERIFY, VERIFY_AS_SUPERUSER, TOP, TRANSFER_LEADER ->
                when(facts.isHealthy(), "the ensemble is healthy");
            case VERIFY_BACKUP -> Optional.of("the backup is intact");
            case VERIFY_TRUNCATED_BACKUP -> Optional.empty();
        };
    }

    private boolean reportsSlowFsync() {
        return json.path("servers")
                .valueStream()
                .anyMatch(server -> server.path("forceMedianMicros").asLong(0) > SLOW_MEDIAN_FSYNC_MICROS
                        || server.path("forceMaxMicros").asLong(0) > SLOW_MAX_FSYNC_MICROS);
    }

    private Optional<Contradiction> wrongOutput() {
        int code = result.exitCode();
        JsonNode outcome = json.path("outcome");
        return when(!EXIT_CODES.containsValue(code), "the exit code is not documented")
                .or(() -> when(
                        result.command().printsJson() && code != UNKNOWN && json.isMissingNode(),
                        "the last line is not a JSON object"))
                .or(() -> when(
                        !outcome.isMissingNode() && EXIT_CODES.getOrDefault(outcome.asString(""), -1) != code,
                        "\"outcome\" is " + outcome))
                .or(() -> switch (result.command()) {
                    case SAFE_TO_STOP -> disagreement("safe");
                    case VERIFY, VERIFY_AS_SUPERUSER -> disagreement("equal");
                    case STATUS -> wrongStatus();
                    case TOP, TRANSFER_LEADER, VERIFY_BACKUP, VERIFY_TRUNCATED_BACKUP -> Optional.empty();
                })
                .map(fact -> new Contradiction(WRONG_OUTPUT, fact));
    }

    /** Checks a field that is true, false or null for the exit codes 0, 1 and 2. */
    private Optional<String> disagreement(String field) {
        JsonNode value = json.path(field);
        int code = !value.isBoolean() ? UNKNOWN : value.booleanValue() ? YES : NO;
        return when(code != result.exitCode(), "\"" + field + "\" is " + (value.isMissingNode() ? "missing" : value));
    }

    private Optional<String> wrongStatus() {
        JsonNode leader = json.path("leader");
        if (facts.isSound() && leader.isNumber() && !facts.isLedBy(leader.intValue())) {
            return Optional.of("\"leader\" is " + leader + ", but another server leads");
        }
        List<Integer> serving = json.path("servers")
                .valueStream()
                .filter(server -> server.path("serving").asBoolean(false))
                .map(server -> server.path("sid").asInt(-1))
                .toList();
        return facts.find(member -> serving.contains(member.id())
                        && (member.condition() == Condition.ABSENT || member.condition() == Condition.NOT_SERVING))
                .map(member -> "\"serving\" is true, but " + member);
    }

    private static Optional<String> when(boolean condition, String fact) {
        return condition ? Optional.of(fact) : Optional.empty();
    }
}
