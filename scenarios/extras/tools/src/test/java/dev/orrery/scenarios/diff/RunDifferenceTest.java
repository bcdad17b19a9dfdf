package dev.orrery.scenarios.diff;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.brittle.Brittle;
import dev.orrery.scenarios.diff.RunDifference.EventDifference;
import dev.orrery.scenarios.diff.RunDifference.Pair;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class RunDifferenceTest {
    private static final String PLAIN = """
            name: brittle
            system: {name: brittle, nodes: 3, options: {flaw: none, addition: none}}
            duration: 100ms
            network: {latency: 1ms..9ms}
            workload: {name: register, clients: 2, rate: 100/s, mix: {read: 1}}
            """;

    private static RunDifference between(String text, String other) {
        return between(text, 7, other, 7);
    }

    private static RunDifference between(String text, long seed, String other, long otherSeed) {
        ByteArrayOutputStream a = new ByteArrayOutputStream();
        ByteArrayOutputStream b = new ByteArrayOutputStream();
        try {
            return RunDifference.between(
                    run(text, seed, a),
                    run(other, otherSeed, b),
                    ComparedTraces.of(lines(a), lines(b), new ArrayList<>()));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static ComparedRun run(String text, long seed, OutputStream trace) {
        RunOptions options = RunOptions.DEFAULT.recording(new Recording.Stream(trace, false, false));
        return ComparedRun.of(
                Runs.run(Brittle.read(text), new Seed(seed), options).result());
    }

    private static BufferedReader lines(ByteArrayOutputStream trace) {
        return new BufferedReader(new StringReader(trace.toString(StandardCharsets.UTF_8)));
    }

    @Test
    void runIsEqualToItself() {
        RunDifference none = between(PLAIN, PLAIN);
        assertTrue(none.isNone());
        assertNull(none.first());
        assertTrue(none.same() > 50);
    }

    @Test
    void runsWithDifferentSeedsDifferInTimes() {
        RunDifference seeds = between(PLAIN, 7, PLAIN, 8);
        assertTrue(seeds.later() > 0);
        EventDifference first = Objects.requireNonNull(seeds.first());
        assertNotNull(first.first());
        assertNotNull(first.second());
    }

    @Test
    void additionalNoteIsTheOnlyDifference() {
        RunDifference notes = between(PLAIN, PLAIN.replace("addition: none", "addition: note"));
        assertEquals(0, notes.later() + notes.changed() + notes.onlyFirst());
        assertTrue(notes.onlySecond() > 0);
        ComparedEvent added =
                Objects.requireNonNull(Objects.requireNonNull(notes.first()).second());
        assertEquals("n1 notes asked", added.identity());
        assertTrue(added.during().startsWith("n1 receives Ask"), added::during);
        assertNull(notes.firstMessage(), "no message says it");
        assertEquals(List.of("n1"), List.copyOf(notes.byNode().keySet()));
    }

    @Test
    void additionalKindOfMessageDoesNotAffectOthers() {
        RunDifference chatter = between(PLAIN, PLAIN.replace("addition: none", "addition: message"));
        assertEquals(0, chatter.later() + chatter.changed() + chatter.onlyFirst());
        assertTrue(chatter.onlySecond() > 0);
        EventDifference message = Objects.requireNonNull(chatter.firstMessage());
        assertNull(message.first());
        assertTrue(Objects.requireNonNull(message.second()).isSending());
    }

    @Test
    void additionalFaultAndItsEffectsAreDifferences() {
        RunDifference fault = between(PLAIN, PLAIN + "faults: [{kill: {target: {nodes: [n1]}}, at: 50ms}]\n");
        assertEquals(List.of(new Pair<>("f1", null, "n1 is killed")), fault.faults());
        assertEquals(
                "50ms fault f1 starts: n1 is killed",
                Objects.requireNonNull(Objects.requireNonNull(fault.first()).second())
                        .words());
        assertTrue(fault.onlyFirst() > 0, "answers are missing");
    }

    @Test
    void differentVerdictsAreReported() {
        RunDifference verdict = between(PLAIN, PLAIN.replace("flaw: none", "flaw: always"));
        assertTrue(
                verdict.checks().contains(new Pair<>("unbroken", "pass: ", "fail: n1 is broken")),
                () -> verdict.checks().toString());
    }
}
