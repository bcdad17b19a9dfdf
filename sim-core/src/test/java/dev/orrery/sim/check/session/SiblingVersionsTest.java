package dev.orrery.sim.check.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Provenance;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SiblingVersionsTest {
    /** Each step is a client, an operation and its values. The steps do not overlap in time. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 write 1, 1 write 2, 0 read 1 2, 0 write 3, 0 read 3, 1 read 3 | ''
            0 write 1, 0 read 1, 1 delete, 0 read                           | ''
            0 write 1, 1 write 2, 2 read 1, 2 read 1 2                      | ''
            1 delete, 0 write 1, 0 read, 1 delete                           | read-your-writes causal
            1 write 2, 0 write 1, 0 read 2                                  | read-your-writes causal
            0 write 1, 0 delete, 0 read 1                                   | read-your-writes causal
            0 write 1, 1 write 2, 2 read 1 2, 2 read 1                      | monotonic-reads causal
            0 write 1, 2 read 1, 1 delete, 2 read, 2 read 1                 | monotonic-reads
            0 write 1, 0 write 2, 1 read 1 2                                | monotonic-writes causal
            0 write 1, 1 read 1, 1 write 2, 2 read 1 2                      | writes-follow-reads causal
            """)
    void exactlyTheViolatedGuaranteesFail(String steps, String violated) {
        History history = new History();
        history.setProvenance(new Provenance("mv-register", Map.of(), List.of()));
        for (String step : steps.split(", ", -1)) {
            String[] words = step.split(" ", -1);
            List<Long> values = Arrays.stream(words).skip(2).map(Long::valueOf).toList();
            Object value = values.isEmpty() ? null : values.size() == 1 ? values.get(0) : values;
            boolean reads = words[1].equals("read");
            long at = 2L * history.size();
            int operation = history.invoke(Integer.parseInt(words[0]), words[1], "x", reads ? null : value, at, at);
            history.ok(operation, reads ? value : null, at + 1);
        }
        for (SessionGuarantee guarantee : SessionGuarantee.values()) {
            CheckResult result = SessionCheck.of(guarantee).check(history);
            assertEquals(
                    violated.contains(guarantee.text()) ? CheckResult.Outcome.FAIL : CheckResult.Outcome.PASS,
                    result.outcome(),
                    result::toString);
        }
    }
}
