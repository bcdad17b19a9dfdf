package dev.orrery.junit;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.ProblemReport;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** The scenario of a trial: lines of YAML, single keys set on top of them, and defaults that find bugs. */
final class TrialScenario {
    /** Most messages take a few milliseconds, and some much longer, so that messages overtake each other. */
    private static final String NETWORK = "{latency: {distribution: lognormal, median: 2ms, p99: 20ms}}";

    /** The default mix has only reads and writes, since not every store has a compare-and-set. */
    private static final String MIX = "{read: 50, write: 50}";

    private static final long SECOND = 1_000_000_000;
    static final long CONVERGE_WITHIN = 5 * SECOND;

    /** The notes that were printed. Each seed has a separate trial, but a test should print a note only once. */
    private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

    private final String name;
    private final List<String> settings = new ArrayList<>();
    private String text = "";
    private boolean complete;
    private Path directory = Path.of("");

    TrialScenario(String name) {
        this.name = name;
    }

    void set(String key, String yaml) {
        settings.removeIf(setting -> setting.startsWith(key + "="));
        settings.add(key + "=" + yaml);
    }

    void yaml(String keys) {
        text += keys.stripTrailing() + "\n";
    }

    /** Uses a complete scenario, which gets no defaults. */
    void base(String scenario) {
        text = scenario;
        complete = true;
    }

    /** Sets the directory of the scenario's data files, which is the working directory by default. */
    void directory(Path ofDataFiles) {
        directory = ofDataFiles;
    }

    boolean isComplete() {
        return complete;
    }

    private boolean has(String key) {
        return settings.stream().anyMatch(setting -> setting.startsWith(key + "="))
                || Pattern.compile("(?m)^" + Pattern.quote(key) + "\\s*:")
                        .matcher(text)
                        .find();
    }

    boolean hasSystem() {
        return has("system") || has("system.name");
    }

    boolean hasWorkload() {
        return has("workload.name") || (!complete && has("workload"));
    }

    /**
     * Reads the scenario.
     *
     * @throws IllegalArgumentException if it is not valid; the message shows each error with its place
     */
    Scenario read(Catalog catalog) {
        ScenarioReader.Reading reading = ScenarioReader.read(
                "trial",
                (text + defaults()).getBytes(StandardCharsets.UTF_8),
                new Overrides(settings),
                catalog,
                directory);
        Scenario scenario = reading.scenario();
        if (scenario == null) {
            String report = new ProblemReport(reading.sources(), reading.errors()).text();
            boolean isUndeclared = reading.errors().stream()
                    .anyMatch(error ->
                            error.code() == ProblemCode.UNKNOWN_ROLE || error.code() == ProblemCode.UNKNOWN_EVENT);
            throw new IllegalArgumentException("the trial is not a valid scenario:\n"
                    + report.replace("--> " + Overrides.OPTION, "--> trial")
                    + (isUndeclared
                            ? "Declare what the servers report: .roles(\"leader\"), .event(\"leader-elected\", \"term\")"
                            : ""));
        }
        return complete || has("heal") ? scenario : AutomaticHeal.add(scenario, this::report);
    }

    /** Returns the default keys as lines after those of the test, whose line numbers stay the same. */
    private String defaults() {
        if (complete) {
            return "";
        }
        Map<String, String> defaults = new LinkedHashMap<>();
        defaults.put("name", name);
        defaults.put("duration", "20s");
        defaults.put("system", "{}");
        defaults.put("workload", has("workload.name") ? "{}" : "{name: register, mix: " + MIX + "}");
        defaults.put("network", NETWORK);
        if (!has("faults")) {
            defaults.put("nemesis", "all");
        }
        StringBuilder lines = new StringBuilder();
        defaults.forEach((key, value) -> {
            if (!has(key)) {
                lines.append(key).append(": ").append(value).append('\n');
            }
        });
        return lines.toString();
    }

    /** Prints a note about the scenario, once for all seeds. */
    void report(String note) {
        String line = name + ": " + note;
        if (REPORTED.add(line)) {
            System.out.println(line);
        }
    }
}
