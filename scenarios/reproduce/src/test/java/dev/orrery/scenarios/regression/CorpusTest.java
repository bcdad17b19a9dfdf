package dev.orrery.scenarios.regression;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.brittle.Brittle;
import dev.orrery.scenarios.regression.CaseReplay.Outcome;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.shrink.ShrinkResult;
import dev.orrery.scenarios.shrink.Shrinker;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class CorpusTest {
    private static final int MAX_RUNS = 2_000;

    private static final List<Outcome> STILL_FAILING =
            List.of(Outcome.STILL_FAILS, Outcome.STILL_FAILS_WITH_OTHER_EVENTS);

    @TempDir
    private Path folder = Path.of("");

    private String saved(String flaw) throws Exception {
        Optional<Path> file = new Corpus(folder).save(Brittle.subject(flaw), new Seed(7), MAX_RUNS, Progress.NONE);
        return Files.readString(file.orElseThrow());
    }

    private static CaseReplay replay(String text) throws InvalidCaseException {
        return CaseReplay.of(SavedCase.read("case.yaml", text), 10, Progress.NONE);
    }

    @Test
    void savedCaseIsNamedAfterItsFailureAndCanBeReadAgain() throws Exception {
        Corpus corpus = new Corpus(folder.resolve("failures"));
        assertEquals(List.of(), corpus.files());
        corpus.save(Brittle.subject("overtaking"), new Seed(7), MAX_RUNS, Progress.NONE);
        assertEquals(
                "brittle-overtaking-unbroken-0x7-4d5ccd.yaml",
                corpus.files().get(0).getFileName().toString());
        SavedCase read = Corpus.read(corpus.files().get(0));
        assertEquals("unbroken: <node> is broken", read.signature().toString());
        assertTrue(corpus.find(read.signature()).isPresent());
        assertEquals(new Seed(7), read.seed());
        assertFalse(read.story().isEmpty());
    }

    @Test
    void caseIsMinimalOnlyOnceItsShrinkingIsFinished() throws Exception {
        Path file = new Corpus(folder)
                .save(Brittle.subject("overtaking"), new Seed(7), 2, Progress.NONE)
                .orElseThrow();
        assertFalse(SavedCase.isMinimal(Files.readString(file)));

        assertTrue(Corpus.finish(file, MAX_RUNS, Progress.NONE));

        assertTrue(SavedCase.isMinimal(Files.readString(file)));
        assertEquals(Outcome.STILL_FAILS, replay(Files.readString(file)).outcome());
        assertFalse(Corpus.finish(file, MAX_RUNS, Progress.NONE));
    }

    @Test
    void editedCaseIsNotFinished() throws Exception {
        Path file = new Corpus(folder)
                .save(Brittle.subject("overtaking"), new Seed(7), 2, Progress.NONE)
                .orElseThrow();
        Files.writeString(file, Files.readString(file) + "# My notes.\n");

        assertFalse(Corpus.finish(file, MAX_RUNS, Progress.NONE));
    }

    @Test
    void differentFailuresOfOneCheckAndSeedAreSavedAsSeparateCases() throws Exception {
        Corpus corpus = new Corpus(folder);
        ShrinkResult one = Shrinker.shrink(Brittle.subject("always"), new Seed(7), 1, Progress.NONE)
                .orElseThrow();
        ShrinkResult other = new ShrinkResult(
                new Signature(one.signature().check(), "<node> is bent"),
                one.seed(),
                one.subject(),
                one.run(),
                one.before(),
                one.after(),
                one.steps(),
                one.runs(),
                one.atFixedPoint(),
                one.original(),
                one.originalSeed(),
                one.otherMisses(),
                one.rate());
        corpus.save(one, "brittle");
        corpus.save(other, "brittle");
        assertEquals(2, corpus.files().size());
    }

    @Test
    void savedCaseDescribesItsOperations() throws Exception {
        assertEquals(
                List.of("c1/1, # 0s read of key 0"),
                saved("overtaking")
                        .lines()
                        .filter(line -> line.contains(", # "))
                        .map(String::strip)
                        .toList());
    }

    @Test
    void casesInSubdirectoriesAreFoundButOtherFilesAreNot() throws Exception {
        Path nested = new Corpus(folder.resolve("a/b"))
                .save(Brittle.subject("always"), new Seed(7), 1, Progress.NONE)
                .orElseThrow();
        Files.writeString(folder.resolve("a/compose.yaml"), "services: {}");

        assertEquals(List.of(nested), new Corpus(folder).filesAtAnyDepth());
    }

    @Test
    void caseFromASimilarRunKeepsTheFirstOrigin() throws Exception {
        String first = saved("overtaking");
        Scenario similar = Brittle.subject("always").scenario();
        Subject subject = Subject.of(similar, SavedCase.inheriting(similar, first));

        String second = SavedCase.text(
                Shrinker.shrink(subject, new Seed(8), 1, Progress.NONE).orElseThrow());

        assertEquals(Origin.in(first), Origin.in(second));
    }

    @Test
    void passingRunIsNotSaved() throws Exception {
        Corpus corpus = new Corpus(folder);
        assertEquals(Optional.empty(), corpus.save(Brittle.subject("none"), new Seed(7), MAX_RUNS, Progress.NONE));
        assertEquals(List.of(), corpus.files());
    }

    @Test
    void unchangedCaseFailsAgainWithTheSameEvents() throws Exception {
        for (String flaw : List.of("all-of-it", "overtaking", "throw", "at-the-end", "always")) {
            assertEquals(new CaseReplay(Outcome.STILL_FAILS, "", null), replay(saved(flaw)), flaw);
        }
    }

    @Test
    void caseStillFailsAfterANoteMetricOrKindOfMessageWasAdded() throws Exception {
        for (String flaw : List.of("all-of-it", "overtaking", "throw")) {
            String text = saved(flaw);
            for (String addition : List.of("note", "metric", "message")) {
                String later = text.replace("flaw: " + flaw, "flaw: " + flaw + ", addition: " + addition);
                assertTrue(
                        STILL_FAILING.contains(replay(later).outcome()),
                        () -> flaw + " with an added " + addition + ": " + later);
            }
        }
    }

    @Test
    void fixedBugIsDistinguishedFromACaseThatNoLongerApplies() throws Exception {
        String overtaking = saved("overtaking");
        String withoutFlaw = overtaking.replace("flaw: overtaking", "flaw: none");
        // The partition of the original scenario blocks no message in any seed.
        assertEquals(Outcome.NO_LONGER_APPLIES, replay(withoutFlaw).outcome());
        CaseReplay fixed = replay(withoutFlaw.replace("- partition:", "- pause:"));
        assertEquals(Outcome.FIXED, fixed.outcome(), fixed.reason());
        CaseReplay gone = replay(overtaking.replace("kind: Ask", "kind: Wish").replace("kind: Ahead", "kind: Wish"));
        assertEquals(Outcome.NO_LONGER_APPLIES, gone.outcome());
        assertTrue(gone.reason().contains("no message Wish "), gone.reason());
    }

    @Test
    void caseWithAnotherFailureOrAnInvalidScenarioIsNotFixed() throws Exception {
        String text = saved("all-of-it");
        CaseReplay other = replay(text.replace("is broken", "is bent"));
        assertEquals(Outcome.FAILS_DIFFERENTLY, other.outcome());
        assertTrue(other.reason().startsWith("a different failure: unbroken: <node> is broken"), other.reason());
        CaseReplay nothing = replay(text.replace("name: brittle,", "name: britle,"));
        assertEquals(Outcome.NO_LONGER_APPLIES, nothing.outcome());
        assertTrue(nothing.reason().contains("britle"), nothing.reason());
    }

    @Test
    void caseOfAnotherVersionMayWordItsFailureDifferently() throws Exception {
        String text = saved("all-of-it").replace("is broken", "is bent");
        assertEquals(Outcome.FAILS_DIFFERENTLY, replay(text).outcome(), "the same version uses the same words");
        assertEquals(
                Outcome.STILL_FAILS,
                replay(text.replaceFirst("orrery \\S+\\)", "orrery 0.0.1)")).outcome());
    }

    @Test
    void editOfTheCaseAloneDoesNotDecide() throws Exception {
        String text = saved("throw").replaceFirst("flaw: throw", "flaw: none");
        assertTrue(Origin.in(text).orElseThrow().text().contains("flaw: throw"));
        assertEquals(Outcome.NO_LONGER_APPLIES, replay(text).outcome());
    }

    @Test
    void insufficientEditOfCaseAndOriginalStillFails() throws Exception {
        String text = saved("throw")
                .replaceFirst("flaw: throw", "flaw: none")
                .replace("flaw: throw", "flaw: throw, addition: note");
        assertEquals(Outcome.STILL_FAILS_IN_A_SIMILAR_RUN, replay(text).outcome());
    }

    @Test
    void caseWithoutItsCheckIsNotFixed() throws Exception {
        String text = saved("always").replaceAll("checks: .*", "checks: [linearizable]");
        assertEquals(Outcome.NO_LONGER_APPLIES, replay(text).outcome(), text);
    }

    @Test
    void caseThatEndsJustBeforeItsFailureStillFails() throws Exception {
        String text = saved("throw").replaceFirst("duration: .*", "duration: 1us");
        assertEquals(Outcome.STILL_FAILS_IN_A_SIMILAR_RUN, replay(text).outcome());
    }

    @Test
    void originSurvivesOtherLineEndsAndComments() throws Exception {
        String text = saved("throw");
        assertEquals(
                Origin.in(text).orElseThrow(),
                Origin.in("# A note.\r\n" + text.replace("\n", "\r\n")).orElseThrow());
    }

    @Test
    void scenarioWithoutCommentsIsNotASavedCase() {
        assertThrows(InvalidCaseException.class, () -> SavedCase.read("scenario.yaml", Brittle.text("throw")));
    }

    @Test
    void caseMayHaveTheShortExtension() throws Exception {
        Path file = Files.writeString(folder.resolve("case.yml"), "");
        assertEquals(List.of(file), new Corpus(folder).files());
    }

    @Test
    void caseOfAThresholdWithASlashIsInTheCorpus() throws Exception {
        String text = """
                name: chatty
                system: {name: raft-kv, nodes: 3}
                duration: 1s
                workload: {name: register, clients: 2, rate: 20/s}
                thresholds: {messages/op: "< 1"}
                """;
        Corpus corpus = new Corpus(folder);
        Path file =
                corpus.save(Brittle.read(text), new Seed(7), 5, Progress.NONE).orElseThrow();
        assertEquals(List.of(file), corpus.files());
    }
}
