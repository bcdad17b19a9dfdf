package dev.orrery.scenarios.defaults;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** With any valid options, safe or not, a run ends and no check throws. Without faults, requests succeed, or a warning names the setting. */
@Tag("seeds")
@Tag("slow")
final class AnyOptionsTest {
    private static final long MAX_EVENTS = 5_000_000;

    static LongStream seeds() {
        return GeneratedScenario.seeds("0..3", "0..84");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void runEndsAndServes(long seed) {
        RandomStream random = new RandomStream(new Seed(seed).key("options"));
        SystemProvider system =
                BuiltInSystems.all().get((int) (seed % BuiltInSystems.all().size()));
        String workload = random.pick(BuiltInSystems.workloads(system).stream()
                .filter(name -> !name.matches("script|controllers|watchers"))
                .toList());
        String text = "system: {name: %s}\nworkload: {name: %s, clients: 3}\nduration: 12s"
                .formatted(system.name(), workload);
        List<String> settings = new ArrayList<>();
        for (Option<?> option : system.options()) {
            if (!option.name().equals("mutant") && random.below(2) == 0) {
                settings.add("system.options." + option.name() + "="
                        + random.pick(LanguageFeature.values(option, 0.3, 0.5, 1.5, 3.0, 30.0)
                                .toList()));
                if (DefaultsTest.read(text, settings.toArray(String[]::new)).scenario() == null) {
                    settings.remove(settings.size() - 1);
                }
            }
        }
        RunResult quiet = run(text, settings, seed).result();
        assertTrue(
                quiet.operations().ok() > 0
                        || quiet.plan().caveats().stream()
                                .anyMatch(warning -> warning.text().contains("--set")),
                text + settings);
        String faulty = text
                + "\nfaults: [{%s, at: 2s}, {%s, at: 5s}]"
                        .formatted(
                                random.pick(BuiltInSystems.toleratedFaults(system)),
                                random.pick(BuiltInSystems.toleratedFaults(system)));
        if (DefaultsTest.read(faulty, settings.toArray(String[]::new)).scenario() != null) {
            run(faulty, settings, seed);
        }
    }

    private static FinishedRun run(String text, List<String> settings, long seed) {
        Scenario scenario = DefaultsTest.valid(text, settings.toArray(String[]::new));
        FinishedRun run = Runs.run(
                Subject.of(scenario, ""),
                new Seed(seed),
                RunOptions.DEFAULT.keepGoing(true).maxEvents(MAX_EVENTS));
        assertAll(
                text + settings,
                () -> assertFalse(run.result().outcome().interrupted()),
                () -> assertNull(run.broken()),
                () -> assertEquals(List.of(), run.brokenChecks()));
        return run;
    }

    @Test
    void namesOnlyTheSettingThatPreventsRequests() {
        RunResult result = run(
                        "system: {name: raft-kv, options: {election-timeout: 20s..30s, heartbeat: 40ms}}\nworkload: {name: register, timeout: 1s}\nduration: 5s",
                        List.of(),
                        1)
                .result();
        assertEquals(
                List.of("system.options.election-timeout"),
                result.plan().caveats().stream()
                        .filter(warning -> warning.text().contains("--set"))
                        .map(FaultWarning::key)
                        .toList());
    }

    static Stream<Named<SystemProvider>> stores() {
        return BuiltInSystems.all().stream()
                .filter(system -> !SystemHooks.of(system).hasResource())
                .filter(system -> system.operations().contains("write")
                        || system.operations().contains("transfer"))
                .map(system -> Named.of(system.name(), system));
    }

    /** Tries each mode with each long duration, because a timeout often forgets a wait that only one mode has. */
    @ParameterizedTest
    @MethodSource("stores")
    @Tag("long")
    void patientClientWritesWithAnyLongDuration(SystemProvider system) {
        String workload =
                system.operations().contains("transfer") ? "bank, mix: {transfer: 1}" : "register, mix: {write: 1}";
        String text = "system: %s\nworkload: {clients: 1, think: 10s, timeout: 20s, name: %s}\nduration: 25s"
                .formatted(system.name(), workload);
        List<String> modes = settings(
                system,
                option -> option.form() instanceof Option.Form.Choice
                        && !option.name().equals("mutant"));
        for (String mode : modes.isEmpty() ? List.of("name=only-mode") : modes) {
            for (String duration : settings(system, option -> option.initial().endsWith("ms"))) {
                Scenario scenario = DefaultsTest.read(text, mode, duration).scenario();
                assertTrue(
                        scenario == null
                                || Runs.run(Subject.of(scenario, ""), new Seed(1), RunOptions.LEAN)
                                                .result()
                                                .operations()
                                                .ok()
                                        > 0,
                        "seed 1: " + mode + " " + duration);
            }
        }
    }

    private static List<String> settings(SystemProvider system, Predicate<Option<?>> which) {
        return system.options().stream()
                .filter(which)
                .flatMap(option -> LanguageFeature.values(option, 30.0)
                        .map(value -> "system.options." + option.name() + "=" + value))
                .toList();
    }
}
