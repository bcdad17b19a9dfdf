package dev.orrery.scenarios.history.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.linearizability.LinearizabilityCheck;
import dev.orrery.sim.check.model.KeyValueModel;
import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.synthetic.AtomicRegister;
import dev.orrery.sim.history.synthetic.AtomicRegister.Operations;
import dev.orrery.sim.history.synthetic.ConcurrentClients;
import dev.orrery.sim.random.Probability;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Porcupine can read the logs that are written; {@link #readAsPorcupine} follows the rules of its reader. */
final class JepsenLogWriterTest {
    private static final Pattern INVOKE = Pattern.compile(
            "INFO\\s+jepsen\\.util\\s+-\\s+(\\d+)\\s+:invoke\\s+:(read\\s+nil|write\\s+\\d+|cas\\s+\\[\\d+\\s+\\d+\\])");
    private static final Pattern RETURN = Pattern.compile("INFO\\s+jepsen\\.util\\s+-\\s+(\\d+)\\s+:"
            + "(ok\\s+:read\\s+(?:nil|\\d+)|ok\\s+:write\\s+\\d+|(?:ok|fail)\\s+:cas\\s+\\[\\d+\\s+\\d+\\])");

    @Test
    void logReadByPorcupineHasTheVerdictOfTheHistory() throws Exception {
        ConcurrentClients crowd = new ConcurrentClients(4, 40, Probability.percent(3));
        for (long seed = 0; seed < 20; seed++) {
            AtomicRegister register = AtomicRegister.ofFewValues(Operations.READ_WRITE_CAS, 3);
            History history = crowd.run(seed % 2 == 0 ? register : register.withErrorAfter(20), seed);

            assertEquals(verdict(history), verdict(readAsPorcupine(written(history))), "seed " + seed);
        }
    }

    @Test
    void failedOperationsAreLeftOut() throws Exception {
        History history = new History();
        history.ok(history.invoke(0, "write", null, "a", 0, 0), null, 1);
        history.fail(history.invoke(0, "cas", null, new CompareAndSet("a", "b"), 2, 2), "no leader", 3);
        history.fault("start-pause", "n1\tand n2", 3);
        history.ok(history.invoke(0, "cas", null, new CompareAndSet("b", "a"), 4, 4), false, 5);
        history.info(history.invoke(0, "write", null, "b", 6, 6), "timed\nout", 7);

        assertEquals("""
                INFO  jepsen.util - 0\t:invoke\t:write\t0
                INFO  jepsen.util - 0\t:ok\t:write\t0
                INFO  jepsen.util - :nemesis\t:info\t:start-pause\tn1 and n2
                INFO  jepsen.util - 0\t:invoke\t:cas\t[1 0]
                INFO  jepsen.util - 0\t:fail\t:cas\t[1 0]
                INFO  jepsen.util - 0\t:invoke\t:write\t1
                INFO  jepsen.util - 0\t:info\t:write\t1\ttimed out
                """, written(history));
        assertEquals(verdict(history), verdict(HistoryFormat.JEPSEN_LOG.read(written(history))));
    }

    @Test
    void operationsThatPorcupineWouldIgnoreAreRefused() {
        assertUnwritable(
                "write) has a key, which jepsen-log cannot express; select one key with --key", "write", "x", 1L);
        assertUnwritable("write) writes null, which jepsen-log cannot express", "write", null, null);
        assertUnwritable(
                "cas) has null as a value, which jepsen-log cannot express", "cas", null, new CompareAndSet(null, 1L));
        assertUnwritable(
                "acquire) is not a read, write or cas, the only operations of jepsen-log", "acquire", null, null);
    }

    private static void assertUnwritable(String why, String f, @Nullable Object key, @Nullable Object input) {
        History history = new History();
        history.invoke(0, f, key, input, 0, 0);

        assertEquals(
                "operation 0 (" + why,
                assertThrows(UnwritableHistoryException.class, () -> written(history))
                        .getMessage());
    }

    /**
     * Reads a log like Porcupine: other lines are ignored, and an operation without a return has an unknown outcome.
     */
    private static History readAsPorcupine(String log) {
        History history = new History();
        Map<String, Integer> open = new LinkedHashMap<>();
        for (String line : log.lines().toList()) {
            Matcher invoke = INVOKE.matcher(line);
            Matcher end = RETURN.matcher(line);
            if (invoke.matches()) {
                String[] words = invoke.group(2).split("[\\s\\[\\]]+", -1);
                Object input = switch (words[0]) {
                    case "write" -> Long.valueOf(words[1]);
                    case "cas" -> new CompareAndSet(Long.valueOf(words[1]), Long.valueOf(words[2]));
                    default -> null;
                };
                open.put(invoke.group(1), history.invoke(history.size(), words[0], null, input, 0, 0));
            } else if (end.matches()) {
                List<String> words = List.of(end.group(2).split("[\\s:\\[\\]]+", -1));
                Object output = switch (words.get(1)) {
                    case "read" -> words.get(2).equals("nil") ? null : Long.valueOf(words.get(2));
                    case "cas" -> words.get(0).equals("ok");
                    default -> null;
                };
                history.ok(Objects.requireNonNull(open.remove(end.group(1))), output, 0);
            }
        }
        return history;
    }

    private static CheckResult.Outcome verdict(History history) {
        return new LinearizabilityCheck(new KeyValueModel(), 1_000_000)
                .check(history)
                .outcome();
    }

    private static String written(History history) throws Exception {
        StringBuilder text = new StringBuilder();
        HistoryFormat.JEPSEN_LOG.write(history, text);
        return text.toString();
    }

    @Test
    void invalidReadOfFalseIsNotLost() throws Exception {
        History history = new History();
        history.ok(history.invoke(0, "write", null, true, 0, 0), null, 1);
        history.ok(history.invoke(0, "read", null, null, 2, 2), false, 3);
        assertEquals(CheckResult.Outcome.FAIL, verdict(readAsPorcupine(written(history))));
    }
}
