package io.matriarch.backup.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.server.history.ZnodeChange;
import io.matriarch.server.history.ZnodeChange.Operation;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.TxnHeader;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeletionFinderTest {
    /**
     * Each step has the next zxid, from 1. It is a session's digit, then - (delete), ~ (delete an ephemeral znode) or + (create), and a
     * path. A result is {@code path@firstZxid*znodes}.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a deleteall                      | /a   | 1-/a/x/1 1-/a/y 1-/a/x 1-/a          | /a@1*4
            seen from a deleted descendant   | /a/x | 1-/a/y/1 1-/a/y 1-/a/x 1-/a          | /a@1*4
            seen from the root               | /    | 1-/a/x 1-/a/y 1-/a                   | /a@1*3
            interrupted                      | /    | 1-/a/x/1 1-/a/y                      | /a@1*2
            after an unrelated delete        | /a   | 1-/ab 1-/a/x 1-/a                    | /a@2*2
            with another session in between  | /a   | 1-/a/x 2-/b 2+/a/z 1-/a/z 1-/a       | /a@1*3
            with an unrelated create         | /    | 1-/a/x 1+/b/c 1-/a                   | /a@1*2
            after a pause                    | /a   | 1-/a/x pause 1-/a/y 1-/a             | /a/x@1*1 /a@3*2
            after ordinary work              | /q   | 1-/q/1 1+/q/3 1-/q/2 1-/q/3 1-/q     | /q/1@1*1 /q@3*3
            starting at an ephemeral znode   | /a   | 1~/a/e 1-/a                          | /a@1*1
            only ephemeral znodes            | /a   | 1~/a/e 1~/a/f                        | ''
            a quota                          | /    | 1-/zookeeper/quota/a                 | ''
            elsewhere                        | /a/x | 1-/a/y 1-/b                          | ''
            the largest and the latest four  | /    | 1-/a/x 1-/a 2-/b 3-/c 4-/d 5-/e 6-/f | /a@1*2 /c@4*1 /d@5*1 /e@6*1 /f@7*1
            a consumer and a deleteall       | /q   | 1-/q/0000000001 2-/q                 | /q@2*1
            only a consumer                  | /q   | 1-/q/0000000001 1-/q/0000000002      | /q@1*2
            """)
    void findsTheSubtreeAndItsFirstDelete(String name, String root, String steps, String expected) {
        Incidents incidents = new Incidents();
        DeletionFinder finder = new DeletionFinder(root, incidents::add);
        long zxid = 0;
        long millis = 0;
        for (String step : steps.split(" ")) {
            zxid++;
            millis += step.equals("pause") ? DeletionFinder.MAX_PAUSE_MILLIS : 1;
            if (!step.equals("pause")) {
                TxnHeader header = new TxnHeader(step.charAt(0), 1, new Zxid(zxid), millis, OpCode.DELETE);
                Operation operation = step.charAt(1) == '+' ? Operation.CREATE : Operation.DELETE;
                ZnodeChange change = new ZnodeChange(header, operation, step.substring(2), null, null, null);
                finder.take(
                        change,
                        ZnodeChange.isWithin(change.path(), root),
                        step.charAt(1) == '~',
                        step.matches(".*\\d{10}") ? Incident.Loss.ROUTINE : Incident.Loss.DATA);
            }
        }

        finder.endAll();
        assertThat(incidents.shown().stream()
                        .map(found -> found.path() + "@" + found.first().zxid().value() + "*" + found.znodes())
                        .collect(Collectors.joining(" ")))
                .as(name)
                .isEqualTo(expected);
    }
}
