package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.history.HistoryChecker;
import dev.orrery.scenarios.history.format.HistoryFormat;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class CheckCommandTest {
    private static final String LEGAL = """
            {:process 0 :type :invoke :f :write :value 1}
            {:process 0 :type :ok :f :write :value 1}
            {:process 1 :type :invoke :f :read}
            {:process 1 :type :ok :f :read :value 1}
            """;

    @TempDir
    private Path folder = Path.of("");

    @Test
    void linearizableHistoryPasses() throws IOException {
        Outcome outcome = orrery("check", file(LEGAL));

        assertEquals(0, outcome.exitCode(), outcome.err());
        List<String> lines = outcome.out().lines().toList();
        assertEquals(file(LEGAL) + "  jepsen-edn, 2 operations from 2 processes", lines.get(0));
        assertEquals("  model       register, detected from read, write", lines.get(1));
        assertEquals(
                "  read        file order (no timestamps), process, operation from f, response from value",
                lines.get(2));
        assertTrue(lines.get(3).contains("linearizable"), outcome.out());
        assertEquals("  operations  2 ok", lines.get(4));
        assertTrue(lines.get(5).startsWith("PASSED  linearizable, in "), outcome.out());
    }

    @Test
    void violationIsExplained() throws IOException {
        Outcome outcome = orrery("check", file(LEGAL.replace(":read :value 1", ":read :value 2")));

        assertEquals(1, outcome.exitCode(), outcome.err());
        assertTrue(outcome.out().contains("read #1 by client 1"), outcome.out());
        assertTrue(outcome.out().contains("FAILED  linearizable is violated, found in "), outcome.out());
    }

    @Test
    void setIsCheckedForEventualConsistencyByDefault() throws IOException {
        String history = file("""
                {:process 0 :type :invoke :f :add :value 1}
                {:process 0 :type :ok :f :add :value 1}
                {:process 1 :type :invoke :f :read}
                {:process 1 :type :ok :f :read :value []}
                {:process 1 :type :invoke :f :read :final? true}
                {:process 1 :type :ok :f :read :value [1] :final? true}
                """);

        Outcome usual = orrery("check", history);

        assertEquals(0, usual.exitCode(), usual.out());
        assertTrue(
                usual.out()
                        .contains(
                                "level       eventual, because reads are marked as final; use --level linearizable for"
                                        + " a stricter check"),
                usual.out());
        assertEquals(1, orrery("check", history, "--level", "linearizable").exitCode());
    }

    @Test
    void drainCountsAsSeveralDequeues() throws IOException {
        String enqueued = """
                {:process 0 :type :invoke :f :enqueue :value 1}
                {:process 0 :type :ok :f :enqueue :value 1}
                {:process 0 :type :invoke :f :enqueue :value 2}
                {:process 0 :type :ok :f :enqueue :value 2}
                {:process 1 :type :invoke :f :drain}
                {:process 1 :type :ok :f :drain :value [1 2]}
                """;

        assertEquals(
                0, orrery("check", file(enqueued), "--level", "linearizable").exitCode());
        Outcome twice = orrery("check", file(enqueued.replace("[1 2]", "[1 2 1]")), "--level", "linearizable");
        assertEquals(1, twice.exitCode());
        assertTrue(twice.out().contains("1 was enqueued once, by enqueue #0, and returned twice"), twice.out());
        assertTrue(twice.out().contains("#2  client 1  drain: [1, 2, 1]"), twice.out());
    }

    @Test
    void eventsWithoutTimesAreNumbered() throws IOException {
        Outcome outcome = orrery("check", file(LEGAL.replace(":read :value 1", ":read :value nil")));

        assertTrue(outcome.out().contains("#0  client 0  write 1        events 0 to 1"), outcome.out());
    }

    @Test
    void readBeforeAnyWriteSuggestsAnInitialValue() throws IOException {
        String history = file("{:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value 0}"
                + "{:process 1 :type :invoke :f :write :value 0} {:process 1 :type :fail :f :write :value 0}"
                + "{:process 0 :type :invoke :f :write :value 9} {:process 0 :type :ok :f :write :value 9}");

        Outcome outcome = orrery("check", history);

        assertTrue(
                outcome.out().contains("read #0 by client 0 returned 0 before any operation had written it"),
                outcome.out());
        assertTrue(outcome.out().contains("if 0 is the initial value, add --initial 0"), outcome.out());
        assertEquals(0, orrery("check", history, "--initial", "0").exitCode());
    }

    @Test
    void readThatMissesTheInitialValueIsExplained() throws IOException {
        Outcome outcome = orrery(
                "check",
                file("{:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value nil}"),
                "--initial",
                "0");

        assertTrue(
                outcome.out()
                        .contains("read #0 by client 0 found nothing, but there was 0 initially, and no"
                                + " operation had"
                                + " changed that"),
                outcome.out());
    }

    @Test
    void operationsOfCriticalSectionsKeepTheirNumbers() throws IOException {
        Outcome outcome = orrery("check", file("""
                {:process 0 :type :invoke :f :acquire}
                {:process 0 :type :ok :f :acquire :value 1}
                {:process 0 :type :invoke :f :use :value 10}
                {:process 0 :type :ok :f :use :value 10}
                {:process 1 :type :invoke :f :acquire}
                {:process 1 :type :ok :f :acquire :value 2}
                {:process 0 :type :invoke :f :release}
                {:process 0 :type :ok :f :release :value true}
                """));

        assertEquals(1, outcome.exitCode(), outcome.err());
        assertTrue(
                outcome.out()
                        .contains("client 1 was granted the lock by acquire #2, although client 0 had held it since"
                                + " acquire #0,"
                                + " and did not start to release it until release #3"),
                outcome.out());
    }

    @Test
    void proposalsWithoutAnswersAreInconclusive() throws IOException {
        String history = """
                {:process 0 :type :invoke :f :propose :value 1}
                {:process 0 :type :ok :f :propose :value 1}
                {:process 1 :type :invoke :f :propose :value 2}
                {:process 1 :type :ok :f :propose :value 2}
                """;
        String third = "{:process 2 :type :invoke :f :propose :value 3} {:process 2 :type :ok :f :propose :value 1}";

        assertEquals(3, orrery("check", file(history)).exitCode());
        assertEquals(1, orrery("check", file(history + third)).exitCode());
    }

    @Test
    void invalidValuesOfCompareAndSetAreReported() throws IOException {
        Outcome outcome = orrery(
                "check",
                file("{:process 0 :type :invoke :f :cas :value [1 2 3]} {:process 0 :type :ok :f :cas :value [1 2 3]}"
                        + "{:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value [1 2]}"));

        assertEquals(2, outcome.exitCode());
        assertTrue(
                outcome.err()
                        .contains(
                                "operation 0 (cas) has the value [1, 2, 3]: a cas needs [from to], not 3" + " values"),
                outcome.err());
    }

    @Test
    void emptyHistoryIsInconclusive() throws IOException {
        assertEquals(3, orrery("check", file("")).exitCode());
        assertEquals(
                3, orrery("check", file("{:process 0 :type :invoke :f :read}")).exitCode());
    }

    @Test
    void registersCanHaveAnInitialValue() throws IOException {
        String history = file("{:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value 7}"
                + "{:process 0 :type :invoke :f :write :value 9} {:process 0 :type :ok :f :write :value 9}");

        assertEquals(1, orrery("check", history).exitCode());
        assertEquals(0, orrery("check", history, "--initial", "7").exitCode());
        assertEquals(1, orrery("check", history, "--initial", "8").exitCode());
    }

    @Test
    void multiRegistersCanHaveAnInitialValue() throws IOException {
        String history = file(
                "{:process 0 :type :invoke :f :txn :value [[:r :x nil] [:r :y nil]]}"
                        + " {:process 0 :type :ok :f :txn :value [[:r :x 7] [:r :y 7]]}"
                        + " {:process 0 :type :invoke :f :txn :value [[:w :x 9]]} {:process 0 :type :ok :f :txn :value [[:w :x 9]]}");

        assertEquals(1, orrery("check", history, "--model", "multi-register").exitCode());
        assertEquals(
                0,
                orrery("check", history, "--model", "multi-register", "--initial", "7")
                        .exitCode());
    }

    @Test
    void registersOfTransactionsCanHaveAnInitialValue() throws IOException {
        String history = file("""
                {:process 0 :type :invoke :f :txn :value [[:r :x nil] [:w :x 1]]}
                {:process 1 :type :invoke :f :txn :value [[:r :x nil] [:w :x 2]]}
                {:process 0 :type :ok :f :txn :value [[:r :x 0] [:w :x 1]]}
                {:process 1 :type :ok :f :txn :value [[:r :x 0] [:w :x 2]]}
                """);

        assertTrue(orrery("check", history).out().contains("if 0 is the initial value, add --initial 0"));
        String updates = orrery("check", history, "--initial", "0").out();
        assertTrue(updates.contains("lost-update: "), updates);
        assertTrue(updates.contains(" read :x as 0 "), updates);
        assertEquals(
                0,
                orrery("check", history, "--initial", "0", "--level", "prefix").exitCode());
        assertEquals(3, orrery("check", history, "--initial", "1").exitCode());
    }

    @Test
    void permitsOfASemaphoreCanBeChosen() throws IOException {
        String history =
                file("{:process 0 :type :invoke :f :acquire :value 3} {:process 0 :type :ok :f :acquire :value 3}");

        assertEquals(1, orrery("check", history, "--model", "semaphore").exitCode());
        assertEquals(
                0,
                orrery("check", history, "--model", "semaphore", "--initial", "3")
                        .exitCode());
        Outcome none = orrery("check", history, "--model", "semaphore", "--initial", "0");
        assertEquals(2, none.exitCode());
        assertTrue(none.err().contains("a semaphore cannot have the initial value 0"), none.err());
    }

    @Test
    void linearizationPointsAvoidTheSearchUnlessBlind() throws IOException {
        String history = file("""
                {:process 0 :type :invoke :f :write :value 1}
                {:process 1 :type :invoke :f :write :value 1}
                {:process 2 :type :invoke :f :cas :value [1 2]}
                {:process 0 :type :ok :f :write :value 1 :place 10}
                {:process 1 :type :ok :f :write :value 1 :place 11}
                {:process 2 :type :ok :f :cas :value [1 2] :place 12}
                """);

        assertEquals(0, orrery("check", history, "--budget", "1").exitCode());
        Outcome undecided = orrery("check", history, "--budget", "1", "--blind");
        assertEquals(3, undecided.exitCode());
        assertTrue(undecided.out().contains("A larger step budget may give a verdict: --budget 10."), undecided.out());
        assertEquals(0, orrery("check", history, "--blind").exitCode());
    }

    @Test
    void wrongLinearizationPointsAreNotTrusted() throws IOException {
        String history = file(LEGAL.replace(":ok :f :write :value 1", ":ok :f :write :value 1 :place 5")
                .replace(":ok :f :read :value 1", ":ok :f :read :value 1 :place 4"));

        assertEquals(0, orrery("check", history).exitCode());
    }

    @Test
    void initialValueIsRejectedForModelsWithoutOne() throws IOException {
        Outcome outcome = orrery("check", file(LEGAL), "--model", "queue", "--initial", "7");

        assertEquals(2, outcome.exitCode());
        assertTrue(
                outcome.err()
                        .contains(
                                "--initial applies only to cas-register, counter, key-value, multi-register, register, semaphore,"
                                        + " text, rw-register, not to queue"),
                outcome.err());
    }

    @Test
    void initialValueOfACounterMustBeANumber() throws IOException {
        Outcome outcome = orrery("check", file(LEGAL), "--model", "counter", "--initial", "much");

        assertEquals(2, outcome.exitCode());
        assertTrue(outcome.err().contains("a counter cannot have the initial value much"), outcome.err());
    }

    @Test
    void byteOrderMarkIsIgnored() throws IOException {
        assertEquals(0, orrery("check", file("\uFEFF" + LEGAL)).exitCode());
    }

    @Test
    void transactionsWithIndependentKeysAreCheckedPerKey() throws IOException {
        String history = """
                {:process 0 :type :invoke :f :txn :value [7 [[:w :x 1]]]}
                {:process 0 :type :ok :f :txn :value [7 [[:w :x 1]]]}
                {:process 0 :type :invoke :f :txn :value [8 [[:r :x nil]]]}
                {:process 0 :type :ok :f :txn :value [8 [[:r :x nil]]]}
                """;

        for (String model : List.of("rw-register", "multi-register")) {
            assertEquals(0, orrery("check", file(history), "--model", model).exitCode(), model);
            assertEquals(
                    1,
                    orrery("check", file(history.replace("[8 ", "[7 ")), "--model", model)
                            .exitCode(),
                    model);
        }
    }

    @Test
    void historiesOfHazelcastLocksAreSupported() throws IOException {
        String taken = """
                {:process 0 :type :invoke :f :acquire :value "u1"}
                {:process 0 :type :ok :f :acquire :value {:client "n1" :fence 5 :uid "u1"}}
                {:process 5 :type :invoke :f :release :value "u2"}
                {:process 5 :type :ok :f :release :value {:client "n1" :fence 0 :uid "u2"}}
                """;
        String again = """
                {:process 1 :type :invoke :f :acquire :value "u3"}
                {:process 1 :type :ok :f :acquire :value {:client "n2" :fence 3 :uid "u3"}}
                """;

        assertEquals(0, orrery("check", file(taken), "--model", "fenced-mutex").exitCode());
        assertEquals(
                1,
                orrery("check", file(taken + again), "--model", "fenced-mutex").exitCode());
        assertEquals(
                0,
                orrery("check", file(taken + again), "--model", "owner-mutex").exitCode());
        assertEquals(
                0, orrery("check", file(taken + again), "--model", "semaphore").exitCode());
    }

    @Test
    void bankIsCheckedByItsTotals() throws IOException {
        String read = "{:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value {0 10 1 20}}";

        assertEquals(0, orrery("check", file(read)).exitCode());
    }

    @Test
    void jsonHasTheChecksOfAResult() throws IOException {
        Outcome outcome = orrery("check", file(LEGAL), "--json", "--model", "key-value");

        JsonNode document = JsonMapper.shared().readTree(outcome.out());
        assertEquals("orrery-check", document.get("format").asString());
        assertEquals(2, document.get("v").asInt());
        assertEquals("jepsen-edn", document.get("historyFormat").asString());
        assertEquals("process", document.at("/fields/process").asString());
        assertEquals("key-value", document.get("model").asString());
        assertEquals(false, document.get("modelGuessed").asBoolean());
        assertEquals("pass", document.get("verdict").asString());
        assertEquals(
                List.of("name", "verdict", "message", "event", "at", "operations", "linearization"),
                List.copyOf(document.get("checks").get(0).propertyNames()));
        assertEquals(2, document.get("operations").get("ok").asInt());
    }

    @Test
    void jsonContainsTheStatesOfEachAttempt() throws IOException {
        Outcome outcome = orrery("check", file(LEGAL.replace(":read :value 1", ":read :value nil")), "--json");

        JsonNode attempt = JsonMapper.shared().readTree(outcome.out()).at("/checks/0/explanation/attempts/0");
        assertEquals("[0]", attempt.get("order").toString());
        assertEquals("[\"1\"]", attempt.get("states").toString());
        assertEquals(
                "should have returned 1, not nothing",
                attempt.at("/refusals/0/why").asString());
    }

    @Test
    void syntaxErrorIsShownAtItsPlace() throws IOException {
        String path = file("{:type :invoke}\n{:type [}");

        assertEquals(
                new Outcome(2, "", "error: " + path + ":2:9: unmatched '}'\n  | {:type [}\n  |         ^\n"),
                orrery("check", path));
    }

    @Test
    void unknownFormatIsReported() throws IOException {
        Outcome outcome = orrery("check", file("what is this"));

        assertEquals(2, outcome.exitCode());
        assertTrue(
                outcome.err().contains(":1:1: unrecognized format; the supported formats are jepsen-edn, jepsen-log, "),
                outcome.err());
    }

    @Test
    void invalidArgumentsAreUsageErrors() throws IOException {
        String path = file(LEGAL);
        assertEquals(
                new Outcome(
                        2, "", "error: unknown model 'registr', did you mean 'register'?\ntry: orrery check --help\n"),
                orrery("check", path, "--model", "registr"));
        assertEquals(2, orrery("check", path, "--level", "linearisable").exitCode());
        assertEquals(2, orrery("check", path, "--format", "edn").exitCode());
        assertEquals(2, orrery("check", path, "--budget", "0").exitCode());
        assertEquals(2, orrery("check", folder.resolve("nowhere").toString()).exitCode());
        assertEquals(2, orrery("check", folder.toString()).exitCode());
        assertEquals(2, orrery("check", path, "--model", "queue").exitCode());
    }

    @Test
    void unknownOperationsAreNamed() throws IOException {
        Outcome outcome = orrery("check", file("{:process 0 :type :invoke :f :teleport}"));

        assertEquals(2, outcome.exitCode());
        assertTrue(
                outcome.err().startsWith("error: no model supports the operations teleport; choose one with --model: "),
                outcome.err());
    }

    @Test
    void transactionsAreCheckedAtTheGivenLevel() throws IOException {
        // Write skew: neither transaction reads what the other one appends.
        String skew = """
                {:process 0 :type :invoke :f :txn :value [[:r 1 nil] [:append 2 1]]}
                {:process 1 :type :invoke :f :txn :value [[:r 2 nil] [:append 1 1]]}
                {:process 0 :type :ok :f :txn :value [[:r 1 []] [:append 2 1]]}
                {:process 1 :type :ok :f :txn :value [[:r 2 []] [:append 1 1]]}
                {:process 0 :type :invoke :f :txn :value [[:r 1 nil] [:r 2 nil]]}
                {:process 0 :type :ok :f :txn :value [[:r 1 [1]] [:r 2 [1]]]}
                """;

        assertEquals(1, orrery("check", file(skew)).exitCode());
        assertEquals(1, orrery("check", file(skew), "--level", "serializable").exitCode());
        assertEquals(0, orrery("check", file(skew), "--level", "si").exitCode());
    }

    @Test
    void sessionGuaranteesCanBeChecked() throws IOException {
        String stale =
                LEGAL + "{:process 0 :type :invoke :f :write :value 2}\n{:process 0 :type :ok :f :write :value 2}\n"
                        + "{:process 1 :type :invoke :f :read}\n{:process 1 :type :ok :f :read :value 1}\n";

        assertEquals(1, orrery("check", file(stale)).exitCode());
        assertEquals(
                0, orrery("check", file(stale), "--level", "monotonic-reads").exitCode());
        assertEquals(
                3, orrery("check", file(stale), "--level", "read-your-writes").exitCode());
    }

    @Test
    void historyWithoutTimesIsNotCheckedForRealTime() throws IOException {
        String path = file("w(1,7,0,0)\nr(1,7,1,1)\n");
        Outcome usual = orrery("check", path, "--model", "multi-register");
        Outcome outcome = orrery("check", path, "--model", "multi-register", "--level", "linearizable");

        assertTrue(usual.out().contains("PASSED  sequential"), usual.out());
        assertEquals(2, outcome.exitCode());
        assertTrue(
                outcome.err()
                        .startsWith(
                                "error: polysi-text does not record which operations completed before others started,"
                                        + " which is required for linearizable"),
                outcome.err());
    }

    @Test
    void transactionsWithoutInvocationsAreNotCheckedForRealTime() throws IOException {
        String path =
                file("[{:process 0 :type :ok :value [[:append :x 1]]} {:process 1 :type :ok :value [[:r :x []]]}]");

        assertTrue(orrery("check", path).out().contains("PASSED  strong-session-serializable"));
        assertEquals(0, orrery("check", path, "--level", "serializable").exitCode());
        assertEquals(
                "error: a history without invocations does not record which operations completed before others started,"
                        + " which is required for strict-serializable\ntry: orrery check --help\n",
                orrery("check", path, "--level", "strict-serializable").err());
    }

    @Test
    void controlCharactersAreEscaped() throws IOException {
        String value = "\"\\u001b[2J\\nPASSED\"";
        String write =
                "{:process _ :type :invoke :f :write :value [_ 1]}\n{:process _ :type :ok :f :write :value [_ 1]}\n";
        String read =
                "{:process 1 :type :invoke :f :read :value [_ nil]}\n{:process 1 :type :ok :f :read :value [_ _]}\n";
        Outcome violated = orrery("check", file((write + read).replace("_", value)));

        assertEquals(1, violated.exitCode());
        assertTrue(violated.out().contains("returned \\u001b[2J\\nPASSED, which"), violated.out());
        assertTrue(violated.out().lines().noneMatch(line -> line.strip().startsWith("PASSED")), violated.out());
        assertTrue(violated.out().indexOf('\u001b') < 0, violated.out());

        Outcome unreadable = orrery("check", file("{:process 1\u001b[2J :type :ok}"));
        assertTrue(unreadable.err().contains("'1\\u001b' is not a number\n"), unreadable.err());
        assertTrue(unreadable.err().indexOf('\u001b') < 0, unreadable.err());
    }

    @Test
    void carriageReturnsAreAccepted() throws IOException {
        assertEquals(0, orrery("check", file("# queue\renq 5 1 2\rdeq 5 3 4\r")).exitCode());
    }

    @Test
    void utf16IsAccepted() throws IOException {
        String text = "{:process 0 :type :invoke :f :read}\n{:process 0 :type :ok :f :read :value 1}\n";
        Path path = folder.resolve("history.edn");
        for (Charset charset : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            Files.write(path, ("\uFEFF" + text).getBytes(charset));

            assertEquals(1, orrery("check", path.toString()).exitCode(), charset.name());
        }
    }

    @Test
    void orderOfSessionsCountsWithoutTimes() throws IOException {
        String history = file("w(1,1,0,0)\nw(2,1,0,0)\nr(1,1,1,1)\nw(2,2,1,1)\nr(1,1,1,2)\nr(2,1,1,2)\n");

        Outcome outcome = orrery("check", history, "--level", "snapshot-isolation");

        assertEquals(1, outcome.exitCode(), outcome.out());
        assertTrue(outcome.out().contains("strong-session-snapshot-isolation is violated"), outcome.out());
    }

    @Test
    void binaryFileIsReported() throws IOException {
        Path path = folder.resolve("history.bin");
        Files.write(path, new byte[] {(byte) 0xFF, 1});

        assertEquals(
                new Outcome(2, "", "error: " + path + ":1:1: this line is not valid UTF-8: save the file as UTF-8\n"),
                orrery("check", path.toString()));
    }

    @Test
    void eachLevelIsExplained() {
        for (String level : HistoryChecker.all().stream()
                .flatMap(checker -> checker.levels().stream())
                .distinct()
                .toList()) {
            assertEquals(0, orrery("explain", level).exitCode(), level);
        }
    }

    @Test
    void helpListsFormatsModelsAndLevels() {
        String help = orrery("check", "--help").out();

        HistoryFormat.names().forEach(name -> assertTrue(help.contains(name), name));
        HistoryChecker.all().forEach(checker -> {
            assertTrue(help.contains(checker.model()), checker.model());
            checker.levels().forEach(level -> assertTrue(help.contains(level), level));
        });
    }

    @Test
    void historyIsExported() throws IOException {
        Path target = folder.resolve("out.json");

        assertEquals(
                new Outcome(0, "", ""), orrery("export", file(LEGAL), "--to", "elle-json", "-o", target.toString()));
        assertEquals(0, orrery("check", target.toString()).exitCode());
        Path sessions = folder.resolve("sessions.txt");
        orrery("export", file(LEGAL), "--to", "polysi-text", "--out", sessions.toString());
        assertEquals(
                0,
                orrery("check", sessions.toString(), "--level", "snapshot-isolation")
                        .exitCode());
        assertEquals(
                "w(0,1,0,0)\nr(0,1,1,1)\n",
                orrery("export", file(LEGAL), "--to", "polysi-text").out());
    }

    @Test
    void exportThatLosesTheTimesWarns() throws IOException {
        Outcome outcome = orrery("export", file(LEGAL), "--to", "polysi-text");

        assertEquals(0, outcome.exitCode());
        assertTrue(outcome.err().startsWith("warning: polysi-text"), outcome.err());
    }

    @Test
    void inexpressibleHistoryIsNotExported() throws IOException {
        Outcome outcome = orrery("export", file(LEGAL), "--to", "fastlin-text");
        assertEquals(2, outcome.exitCode());
        assertTrue(outcome.err().startsWith("error: fastlin-text supports one queue, "), outcome.err());
        assertEquals(
                new Outcome(
                        2,
                        "",
                        "error: cannot write the format 'elle-jso', did you mean 'elle-json'? (mermaid, perfetto,"
                                + " shiviz, csv,"
                                + " hgrm, hlog, tla, jepsen-edn, jepsen-log, elle-json, porcupine-json, polysi-text,"
                                + " fastlin-text,"
                                + " polylin-text)\n"
                                + "try: orrery export --help\n"),
                orrery("export", file(LEGAL), "--to", "elle-jso"));
        assertTrue(orrery("export", "--help").out().contains("porcupine-json"));
    }

    private String file(String text) throws IOException {
        Path path = folder.resolve("history.txt");
        Files.writeString(path, text, StandardCharsets.UTF_8);
        return path.toString();
    }
}
