package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.brittle.Brittle;
import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ShrinkCommandTest {

    @TempDir
    private Path folder = Path.of("");

    private String scenario(String flaw) throws IOException {
        return Files.writeString(folder.resolve(flaw + ".yaml"), Brittle.text(flaw))
                .toString();
    }

    @Test
    void runIsShrunkIntoItsFolder() throws IOException {
        String runs = folder.resolve("runs").toString();
        orrery("run", scenario("all-of-it"), "--seed", "7", "--out", runs, "-q");
        Path run = folder.resolve("runs/brittle-all-of-it/0x7");
        Outcome shrunk = orrery("shrink", run.toString());
        assertEquals(0, shrunk.exitCode(), shrunk.err());
        assertTrue(shrunk.out().contains("virtual time"), shrunk.out());
        assertTrue(shrunk.out().contains(" decisions to 5, in "), shrunk.out());
        String smallest = run.resolve("shrunk.yaml").toString();
        assertEquals(1, orrery("run", smallest, "--out", runs, "-q").exitCode());
        assertEquals(1, orrery("replay", smallest).exitCode());
    }

    @Test
    void searchThatIsCutShortLeavesASmallerCase() throws IOException {
        String file = folder.resolve("small.yaml").toString();
        orrery("shrink", scenario("all-of-it"), "--seed", "7", "--out", file);
        String smallest = Files.readString(Path.of(file));
        Outcome cut = orrery("shrink", scenario("all-of-it"), "--seed", "7", "--out", file, "--budget", "1");
        assertTrue(cut.err().contains("still contains the smaller case from an earlier search"), cut::err);
        assertEquals(smallest, Files.readString(Path.of(file)));
    }

    @Test
    void resultIsAvailableAsJson() throws IOException {
        Path file = folder.resolve("small.yaml");
        Outcome shrunk = orrery(
                "shrink", scenario("throw"), "--seed", "7", "--out", file.toString(), "--json", "--budget", "20");
        assertEquals("", shrunk.err());
        assertTrue(shrunk.out().startsWith("{\"format\":\"orrery-shrunk\",\"v\":2,"), shrunk.out());
        assertTrue(shrunk.out().contains("\"runs\":20,\"atFixedPoint\":false"), shrunk.out());
        assertTrue(Files.exists(file));
    }

    @Test
    void passingRunIsInconclusive() throws IOException {
        Outcome nothing = orrery("shrink", scenario("silent"), "--seed", "7");
        assertEquals(3, nothing.exitCode());
        assertEquals("nothing to shrink: brittle-silent with seed 0x7 does not fail\n", nothing.err());
    }

    @Test
    void scenarioNeedsASeed() throws IOException {
        Outcome which = orrery("shrink", scenario("throw"));
        assertEquals(2, which.exitCode());
        assertTrue(which.err().contains("add --seed N, or specify a run directory"), which.err());
    }

    @Test
    void budgetIsANumberOfRunsOrATime() throws IOException {
        Outcome neither = orrery("shrink", scenario("throw"), "--seed", "7", "--budget", "soon");
        assertEquals(2, neither.exitCode());
        assertTrue(neither.err().contains("not a number of runs, such as 500, or a time, such as 60s"), neither.err());
    }

    @Test
    @Tag("slow")
    void folderOfCasesIsReplayed() throws IOException {
        Path cases = Files.createDirectory(folder.resolve("cases"));
        for (String flaw : new String[] {"throw", "always"}) {
            // These servers send each other nothing, so with a partition, no run could show a fix.
            Path scenario = Files.writeString(
                    folder.resolve(flaw + ".yaml"),
                    Brittle.text(flaw).replaceFirst("(?s)  - partition.*?for: 100ms\n", ""));
            orrery("shrink", scenario.toString(), "--seed", "7", "--out", cases.toString(), "-q");
        }
        Outcome failing = orrery("replay", cases.toString());
        assertEquals(1, failing.exitCode());
        assertTrue(
                failing.out().contains("brittle-throw.yaml  still fails no-exception, with the same digest"),
                failing.out());
        assertTrue(
                failing.out().endsWith("FAILED  2 cases: 2 still fail, 0 fixed, 0 no longer apply\n"), failing.out());
        for (String flaw : new String[] {"throw", "always"}) {
            Path saved = cases.resolve("brittle-" + flaw + ".yaml");
            Files.writeString(saved, Files.readString(saved).replace("flaw: " + flaw, "flaw: none"));
        }
        Outcome fixed = orrery("replay", cases.toString());
        assertEquals(0, fixed.exitCode(), fixed.out());
        assertTrue(fixed.out().contains("brittle-throw.yaml  no longer fails no-exception"), fixed.out());
    }

    @Test
    void sweepSavesOneCasePerNewFailure() throws IOException {
        String cases = folder.resolve("cases").toString();
        String[] sweep = {
            "sweep",
            scenario("throw"),
            "--seeds",
            "4",
            "--jobs",
            "1",
            "--out",
            folder.toString(),
            "--save-failures",
            cases
        };
        Outcome swept = orrery(sweep);
        assertTrue(swept.out().contains("brittle-throw-no-exception-0x"), swept.out() + swept.err());
        assertEquals(1, orrery("replay", cases).exitCode());
        assertFalse(orrery(sweep).out().contains("brittle-throw-no-exception-0x"));
    }

    @Test
    void sweepWithJsonReportsItsCaseOnStandardError() throws IOException {
        String cases = folder.resolve("cases").toString();
        Outcome swept = orrery(
                "sweep",
                scenario("throw"),
                "--seeds",
                "1",
                "--json",
                "--out",
                folder.toString(),
                "--save-failures",
                cases);
        assertTrue(swept.err().contains("brittle-throw-no-exception-0x0"), swept::toString);
        assertFalse(swept.out().contains(cases));
    }
}
