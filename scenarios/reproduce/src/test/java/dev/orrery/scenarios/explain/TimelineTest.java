package dev.orrery.scenarios.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.trace.TraceKind;
import dev.orrery.sim.trace.TraceStep;
import dev.orrery.sim.trace.TraceStep.Change;
import dev.orrery.sim.trace.TraceStep.Effect;
import dev.orrery.sim.trace.TraceStep.Effect.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TimelineTest {
    private static final String VIOLATION = "key 0: stale";

    private final List<TraceStep> steps = new ArrayList<>();

    private void step(String trigger, Change... changes) {
        step(trigger, -1, List.of(), changes);
    }

    /** Adds a step, which completes a disk operation if it has a cause. */
    private void step(String trigger, int cause, List<Effect> effects, Change... changes) {
        steps.add(new TraceStep(
                steps.size() + 1L,
                0,
                "n1",
                TraceKind.RECV,
                trigger,
                cause,
                List.of(changes),
                effects,
                List.of(),
                List.of(),
                cause >= 0));
    }

    private static Change change(String name, @Nullable String before, @Nullable String after) {
        return new Change(name, before, after, false);
    }

    private Timeline timeline(int count) {
        Focus focus = new Focus(steps, VIOLATION, List.of());
        return new Timeline(
                steps,
                new KeySteps(steps, focus, step -> step.number() == steps.size(), VIOLATION).select(count, List.of()),
                null,
                List.of(),
                null,
                focus,
                0);
    }

    private List<Long> selected(int count) {
        return timeline(count).key().stream().map(TraceStep::number).toList();
    }

    private List<String> lastChanges() {
        List<String> phrases =
                new StepText(timeline(1).focus()).phrases(List.of(steps.get(steps.size() - 1)), Timeline.WIDTH);
        return phrases.subList(1, phrases.size());
    }

    @Test
    void stepOfAnotherKeyIsOmittedUnlessItChangesTheViolatedKey() {
        step("Put {key: 1}", change("slots[1]", null, "5"));
        step("Put {key: 1}", change("slots[1]", "5", "6"), change("slots[0]", "7", null));
        step("Put {key: 1}", change("slots[1]", "6", "8"));
        step("Get {key: 0}");
        assertEquals(List.of(2L, 4L), selected(3));
    }

    @Test
    void violatedKeyComesFirstAndOtherKeysAreOmitted() {
        step("Put {key: 0}", change("slots[0]", null, "5"));
        step("Put {key: 1}", change("slots[1]", null, "6"));
        step("flush", change("log[1]", null, "x"), change("slots[1]", "6", null), change("slots[0]", "5", null));
        assertEquals(List.of("slots[0]: 5 → none", "log[1]: none → x"), lastChanges());
    }

    @Test
    void onlyEightLongChangesAreShown() {
        step(
                "Done",
                IntStream.range(0, 10)
                        .mapToObj(i -> change("field" + i, null, "x".repeat(20) + i))
                        .toArray(Change[]::new));
        assertEquals(8, lastChanges().indexOf("…"));
    }

    @Test
    void valueThatACrashChangedIsAlwaysShown() {
        Change recovered = new Change("log", "x".repeat(100), null, true);
        step("Done", change("term", "1", "2"), recovered);
        assertEquals(List.of("term: 1 → 2", recovered.text()), lastChanges());
    }

    @Test
    void shortMessageKeepsAllItsFields() {
        step("Append {id: 123456789, round: 0, term: 2, entries: [{key: 0, value: 7}]}");
        assertEquals(
                List.of("n1 Append {id: 123456789, round: 0, term: 2, entries: [{key: 0, value: 7}]}"),
                new StepText(timeline(1).focus()).phrases(steps, Timeline.WIDTH));
    }

    @Test
    void fieldsOfALongMessageStayWithinTheirBrackets() {
        step(
                "Write {a: 1, b: 2, c: 3, key: 7, id: {time: 123456789}, versions: [{dot: {n: 1}, at: 123456780, value: 7},"
                        + " {dot: {n: 2}, at: 123456781, value: 8}]}");
        assertEquals(
                List.of(
                        "n1 Write {a: 1, b: 2, c: 3, key: 7, …, versions: [{dot: {n: 1}, …, value: 7}, {dot: {n: 2}, …, value: 8}]}"),
                new StepText(timeline(1).focus()).phrases(steps, Timeline.WIDTH));
    }

    @Test
    void longChangeKeepsItsBrackets() {
        String filler = "x".repeat(150);
        step("Done", change("log", null, "{old: [{a: " + filler + "}], none: [], new: [{b: " + filler + "}]}"));
        assertEquals("{[{}][{}]}", lastChanges().get(0).replaceAll("[^\\[\\]{}]", ""));
    }

    @ParameterizedTest
    @CsvSource({"n1, true", "n2, false"})
    void diskIsShownOnlyForANodeThatCrashes(String crashed, boolean isShown) {
        steps.add(new TraceStep(
                1, 0, crashed, TraceKind.CRASH, "is down", -1, List.of(), List.of(), List.of(), List.of(), false));
        steps.add(new TraceStep(
                2,
                0,
                "n1",
                TraceKind.RECV,
                "Put",
                -1,
                List.of(),
                List.of(new Effect(Kind.WRITE, "writes log[0..9]")),
                List.of(),
                List.of(),
                false));
        assertEquals(isShown, lastChanges().contains("writes log[0..9]"));
    }

    @Test
    void stepThatActsOnAReplacedBallotIsSelected() {
        step("Op", change("round.ballot", "10", "20"));
        for (int vote = 0; vote < 5; vote++) {
            step("Promise {ballot: " + (vote == 1 ? 10 : 20) + "}", change("votes", "" + vote, "" + (vote + 1)));
        }
        step("Result");
        assertEquals(List.of(3L, 7L), selected(2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "term: 1, "})
    void onlyTheCompleteTimelineExceedsTheWidth(String part) {
        step(part.repeat(300), change("term", "1", "2"));
        assertTrue(new TimelineText(timeline(1), 60).keySteps().stream().allMatch(line -> line.length() <= 60));
        assertTrue(new TimelineText(timeline(1), 60).allSteps().get(0).contains(part.repeat(300)));
    }

    @Test
    void responseThatANodeCollectsWithoutAVisibleEffectIsSelected() {
        step("receives Ack {ts: 1} from n2");
        step("receives Go", -1, List.of(new Effect(Kind.SEND, "sends Put to n2, n3")));
        step("receives Ack {ts: 2} from n3");
        step("receives Ping from n3");
        step("receives Ack {ts: 2} from n3", -1, List.of(new Effect(Kind.OTHER, "completes")));
        assertEquals(List.of(3L, 5L), selected(2));
    }

    @Test
    void initialStateIsOmitted() {
        step("boots", change("servers[0]", null, "n1"));
        step("Ping");
        step("Get {key: 0}");
        assertEquals(List.of(2L, 3L), selected(2));
    }

    @Test
    void effectOfAContinuationHasItsOwnStepNumber() {
        step("Put", -1, List.of(new Effect(Kind.WRITE, "writes log[0..9]")));
        step("has synced log[0..9]", 0, List.of(new Effect(Kind.SEND, "sends Ack {ts: 1} to c1")));
        assertEquals(
                List.of("n1 Put", "sends Ack to c1 in step 2"),
                new StepText(timeline(1).focus()).phrases(steps, Timeline.WIDTH));
    }

    @Test
    void sendIsShownEvenIfTheLineIsFull() {
        step("Put", -1, List.of(new Effect(Kind.SEND, "sends Ack to c1")), change("log", null, "x".repeat(100)));
        assertTrue(lastChanges().contains("sends Ack to c1"), lastChanges()::toString);
    }
}
