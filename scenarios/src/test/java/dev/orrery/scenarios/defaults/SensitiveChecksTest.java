package dev.orrery.scenarios.defaults;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.library.Library;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.Timing;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An earlier, healed fault does not hide the failure that a scenario is built to show. */
@Tag("long")
final class SensitiveChecksTest {
    private static final long DELAY = 10_000_000_000L;
    private static final int SEEDS = 10;

    /** Later faults rarely show these failures: the first needs the initial election, and the second occurs in 3% of the seeds. */
    private static final List<String> RARE = List.of("raft-vote-without-log-check-shrunk", "ignoring-removed");

    /** Returns the failing scenarios whose faults can move, because they all have fixed times and nothing else has. */
    static Stream<Named<Scenario>> scenarios() throws IOException {
        List<String> texts =
                new ArrayList<>(Library.names().stream().map(Library::text).toList());
        for (Path file : KnownVerdictsTest.scenarios()) {
            texts.add(Files.readString(file));
        }
        return texts.stream()
                .filter(text -> text.contains("\nexpect:"))
                .flatMap(text -> WidenedScenario.read(text).stream())
                .filter(scenario -> !scenario.system().isExternal()
                        && !RARE.contains(scenario.name())
                        && scenario.network().deliveries().isEmpty()
                        && scenario.workload().planned().isEmpty()
                        && !scenario.faults().faults().isEmpty()
                        && scenario.faults().faults().stream().allMatch(fault -> fault.timing() instanceof Timing.At))
                .map(scenario -> Named.of(scenario.name(), scenario));
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void failureRemainsAfterTimeouts(Scenario scenario) {
        List<PlannedFault> pause = DefaultsTest.valid(
                        "system: {name: raft-kv}\nworkload: {name: register}\nduration: 10s\nfaults: [{pause: {target: all}, at: 1s, for: 1500ms}]")
                .faults()
                .faults();
        List<PlannedFault> crash = DefaultsTest.valid(
                        "system: {name: raft-kv}\nworkload: {name: register}\nduration: 10s\nfaults: [{kill: {target: n2, disk: keep, restart-after: 2s}, at: 1s}]")
                .faults()
                .faults();
        assertTrue(LongStream.range(0, SEEDS).anyMatch(seed -> fails(scenario, pause, seed)), "after a pause");
        if (scenario.system().hooks().tolerates("kill", scenario.system().options())) {
            assertTrue(LongStream.range(0, SEEDS).anyMatch(seed -> fails(scenario, crash, seed)), "after a crash");
        }
    }

    private static boolean fails(Scenario scenario, List<PlannedFault> earlier, long seed) {
        List<PlannedFault> faults = new ArrayList<>(earlier);
        scenario.faults()
                .faults()
                .forEach(fault -> faults.add(new PlannedFault(
                        fault.fault(), new Timing.At(((Timing.At) fault.timing()).time() + DELAY), fault.length())));
        Heal heal = scenario.faults().heal();
        Scenario later = scenario.withDuration(scenario.duration() + DELAY)
                .withFaults(new FaultPlan(
                        faults,
                        scenario.faults().nemesis(),
                        heal == null ? null : new Heal(heal.at() + DELAY, heal.core(), heal.convergeWithin())));
        return Signature.fails(
                Runs.run(Subject.of(later, ""), new Seed(seed), RunOptions.LEAN.keepGoing(true))
                        .result(),
                scenario.expectedFailure().orElseThrow());
    }
}
