package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.history.HistoryChecker;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.library.Library;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.file.EdnReader;
import dev.orrery.sim.history.file.UnreadableHistoryException;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every bundled check fails, passes and is not exercised, in the rows of {@value #TABLE}. */
@Tag("slow")
final class CheckStatesTest {
    private static final String TABLE = "check-states.txt";
    private static final Pattern OPERATION = Pattern.compile("(\\d+) ([\\w-]+)(?:@(\\S+))? (.+) => (.+)");
    private static final List<Catalog.Origin> BUNDLED = Catalog.onClassPath().checks().stream()
            .filter(origin -> !isOfATest(origin.check()))
            .toList();

    private record Row(String state, String kind, String source, List<String> patterns) {
        /** Returns the checks and thresholds of this row. */
        List<String> checks() {
            Set<String> known = allChecks();
            MetricKind.LIMITED.forEach(measure -> known.add(measure.example()));
            List<String> checks = new ArrayList<>();
            for (String pattern : patterns) {
                assertTrue(
                        checks.addAll(
                                known.stream().filter(id -> id.matches(pattern)).toList()),
                        "no check matches " + pattern);
            }
            return checks;
        }

        @Override
        public String toString() {
            return state + ": " + String.join(" ", patterns);
        }
    }

    @Test
    void everyCheckHasARowForEveryState() throws IOException {
        Set<String> missing = new TreeSet<>();
        allChecks()
                .forEach(check ->
                        List.of("fails", "passes", "not-exercised").forEach(state -> missing.add(check + " " + state)));
        for (Row row : rows()) {
            row.checks()
                    .forEach(check ->
                            missing.remove(check + " " + row.state().replace("inconclusive", "not-exercised")));
        }
        assertEquals(Set.of(), missing, "add rows to " + TABLE);
    }

    @ParameterizedTest
    @MethodSource("rows")
    void checksHaveTheStateOfTheirRow(Row row) throws IOException, UnreadableHistoryException {
        switch (row.kind()) {
            case "impossible" -> assertFalse(row.source().isEmpty(), "give the reason");
            case "test" -> assertTrue(exists(row.source()), "the algorithms module has no test " + row.source());
            case "history" -> assertStates(row, check(history(row.source()), row.checks()));
            case "yaml" -> assertStates(row, run(ScenarioReader.read("row", "{name: row, " + row.source() + "}"), "1"));
            case "run" -> {
                String[] words = row.source().split(" ", -1);
                Overrides mutant =
                        new Overrides(words.length > 2 ? List.of("system.options.mutant=" + words[2]) : List.of());
                try (InputStream file = Library.open(words[0])) {
                    assertStates(
                            row,
                            run(
                                    ScenarioReader.read(
                                            words[0], file.readAllBytes(), mutant, Catalog.onClassPath(), Path.of("")),
                                    words[1]));
                }
            }
            default -> throw new IllegalArgumentException("unknown source " + row.kind());
        }
    }

    private static void assertStates(Row row, Map<String, String> states) {
        List<String> wrong = row.checks().stream()
                .filter(check -> !states.getOrDefault(check, "").startsWith(row.state()))
                .map(check -> check + " " + states.getOrDefault(check, "did not run"))
                .toList();
        assertEquals(List.of(), wrong, row.state() + " in " + row.source());
    }

    static List<Row> rows() throws IOException {
        try (InputStream table = Objects.requireNonNull(CheckStatesTest.class.getResourceAsStream(TABLE))) {
            return new String(table.readAllBytes(), StandardCharsets.UTF_8)
                    .replaceAll("\\R +", " ")
                    .lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .map(line -> line.split(" +\\| ", -1))
                    .map(cells -> {
                        String[] source = (cells[1] + " ").split(" ", 2);
                        return new Row(cells[0], source[0], source[1].strip(), List.of(cells[2].split(" ", -1)));
                    })
                    .toList();
        }
    }

    private static Set<String> allChecks() {
        Set<String> ids = new TreeSet<>(HistoryChecker.levelsOfHistories().keySet());
        Stream.of(StandingCheck.values()).forEach(check -> ids.add(check.text()));
        BUNDLED.forEach(origin -> ids.add(id(origin)));
        return ids;
    }

    /** Returns whether a check belongs to a system or workload that only tests define. */
    private static boolean isOfATest(Check check) {
        Object make = check instanceof Check.OnNodes onNodes ? onNodes.make() : ((Check.OnHistory) check).make();
        return make.getClass().getProtectionDomain().equals(CheckStatesTest.class.getProtectionDomain());
    }

    private static String id(Catalog.Origin origin) {
        String name = origin.check().name();
        boolean isShared = BUNDLED.stream()
                        .filter(other -> other.check().name().equals(name))
                        .count()
                > 1;
        return isShared ? name + "@" + origin.owner().split(",", 2)[0] : name;
    }

    private static String state(Verdict verdict, @Nullable String notExercised, String message) {
        return switch (verdict) {
            case PASS -> notExercised == null ? "passes: " + message : "not-exercised: " + notExercised;
            case FAIL -> "fails: " + message;
            case INCONCLUSIVE -> (notExercised == null ? "inconclusive: " : "not-exercised: ") + message;
        };
    }

    private static Map<String, String> run(ScenarioReader.Reading reading, String seed) {
        Scenario scenario = Objects.requireNonNull(reading.scenario(), reading.problems()::toString);
        Map<String, String> ids = new TreeMap<>();
        for (Check check : scenario.checks()) {
            BUNDLED.stream()
                    .filter(origin -> origin.check().equals(check)
                            && origin.check().description().equals(check.description()))
                    .forEach(origin -> ids.put(check.name(), id(origin)));
        }
        RunResult result = Runs.run(Subject.of(scenario, ""), Seed.parse(seed), RunOptions.LEAN.keepGoing(true))
                .result();
        result.checks().stream()
                .filter(check -> check.verdict() == Verdict.FAIL && ids.containsKey(check.name()))
                .forEach(check -> assertNotNull(check.kind(), "the kind of " + check + " with seed " + seed));
        Map<String, String> states = new TreeMap<>();
        result.checks()
                .forEach(check -> states.put(
                        ids.getOrDefault(check.name(), check.name()),
                        state(check.verdict(), check.notExercised(), check.message())));
        result.thresholds()
                .forEach(
                        limit -> states.put(limit.name(), state(limit.verdict(), limit.notExercised(), limit.value())));
        return states;
    }

    private static Map<String, String> check(History history, List<String> ids) {
        Map<String, String> states = new TreeMap<>();
        for (String id : ids) {
            HistoryCheck check = BUNDLED.stream()
                    .filter(origin -> id(origin).equals(id))
                    .map(origin -> ((Check.OnHistory) origin.check()).make().get())
                    .findFirst()
                    .orElseGet(() -> HistoryChecker.named("register")
                            .orElseThrow()
                            .maker()
                            .check(id, 1_000));
            CheckResult result = check.check(history);
            assertEquals(result.outcome() == CheckResult.Outcome.FAIL, result.kind() != null, "the kind of " + result);
            states.put(id, state(Verdict.of(result.outcome()), result.notExercised(), result.message()));
        }
        return states;
    }

    private static History history(String operations) throws UnreadableHistoryException {
        if (operations.isEmpty()) {
            return new History();
        }
        StringBuilder edn = new StringBuilder();
        int time = 0;
        for (String operation : operations.split("; ", -1)) {
            Matcher parts = OPERATION.matcher(operation);
            assertTrue(parts.matches(), operation);
            String common = "{:process " + parts.group(1) + " :f :" + parts.group(2)
                    + (parts.group(3) == null ? "" : " :key " + parts.group(3));
            edn.append(common + " :type :invoke :time " + time++ + " :value " + parts.group(4) + "}\n");
            edn.append(common + " :type :ok :time " + time++ + " :value " + parts.group(5) + "}\n");
        }
        return EdnReader.read(edn.toString());
    }

    private static boolean exists(String test) throws IOException {
        String[] names = test.split("\\.", 2);
        try (Stream<Path> files = Files.walk(Path.of("../../algorithms"))) {
            Path source = files.filter(file -> file.endsWith(names[0] + ".java"))
                    .findFirst()
                    .orElseThrow();
            return Files.readString(source).contains("void " + names[1] + "()");
        }
    }
}
