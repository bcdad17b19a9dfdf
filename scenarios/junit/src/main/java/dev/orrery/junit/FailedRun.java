package dev.orrery.junit;

import dev.orrery.reports.Report;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.corpus.SavedCase;
import dev.orrery.scenarios.corpus.Story;
import dev.orrery.scenarios.folder.FolderException;
import dev.orrery.scenarios.folder.RunFolder;
import dev.orrery.scenarios.folder.SavedRun;
import dev.orrery.scenarios.folder.TracedRun;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.RunOptions;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.shrink.RunSize;
import dev.orrery.scenarios.shrink.ShrinkResult;
import dev.orrery.scenarios.shrink.Shrinker;
import dev.orrery.sim.Progress;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.Durations;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The run of a failed seed: repeats it to write its page, and shrinks it while there is time. This happens on a thread of its own, because
 * the system under test may not return.
 */
final class FailedRun {
    private static final int MAX_SHRINK_RUNS = 5_000;
    private static final int MAX_STORY_LINES = 16;

    private final TestMethod method;
    private final Seed seed;
    private final UnaryOperator<Trial> preparation;
    private final long shrinkNanos;
    private final List<String> lines = new ArrayList<>();

    /**
     * Creates the run of a failed seed.
     *
     * @param preparation prepares the trial before the method gets it
     * @param shrinkNanos the time for shrinking, in nanoseconds; 0 for none
     */
    FailedRun(TestMethod method, Seed seed, UnaryOperator<Trial> preparation, long shrinkNanos) {
        this.method = method;
        this.seed = seed;
        this.preparation = preparation;
        this.shrinkNanos = shrinkNanos;
    }

    /** Returns lines with the smallest run that fails in the same way, and the addresses of both pages. */
    List<String> describe() throws InterruptedException {
        SeedSearch.firstFailure(List.of(seed), false, (index, same, thread) -> write(thread))
                .ifPresent(failure -> add("  " + failure.thrown()));
        synchronized (lines) {
            return List.copyOf(lines);
        }
    }

    private void add(String line) {
        synchronized (lines) {
            lines.add(line);
        }
    }

    private void write(Progress thread) {
        Trial trial = preparation.apply(method.trial(seed, RunOptions.DEFAULT.progress(thread)));
        try {
            method.call(trial);
            if (trial.played().isEmpty()) {
                trial.run();
            }
            add("  This seed passes when it is replayed: " + Determinism.cause(trial.classes()));
            return;
        } catch (Throwable again) {
            // The first failure is reported already.
        }
        Trial.Played last = trial.last();
        if (last == null) {
            return;
        }
        try {
            Path base = Settings.runs().resolve(method.type().getSimpleName());
            long begin = System.nanoTime();
            add("  report  " + page(last.subject(), seed, base, method.command(seed), thread));
            if (shrinkNanos > 0 && System.nanoTime() - begin > shrinkNanos) {
                add("  not shrunk, because one run takes longer than " + Durations.format(shrinkNanos)
                        + "; to shrink it, add -Dorrery.shrink=10m");
                return;
            }
            Optional<ShrinkResult> shrunk = shrink(last.subject(), thread);
            if (shrunk.isPresent()) {
                describe(shrunk.get(), base, thread);
            }
        } catch (FolderException failed) {
            add("  " + failed.getMessage());
        }
    }

    /** Repeats a run with its trace, and returns the address of its page. */
    private static String page(Subject subject, Seed seed, Path base, String reproduce, Progress progress)
            throws FolderException {
        String name = subject.scenario().name();
        try (RunFolder folder = RunFolder.begin(base, name, seed, subject.text())) {
            FinishedRun run = new TracedRun(subject, seed, RunOptions.DEFAULT.progress(progress), folder).always();
            Report.writePage(folder, SavedRun.save(folder, subject, run, reproduce));
            folder.finish();
            Path page = folder.path().resolve(RunFolder.REPORT);
            return page.toAbsolutePath().toUri().toString();
        }
    }

    private Optional<ShrinkResult> shrink(Subject subject, Progress progress) {
        if (shrinkNanos == 0) {
            return Optional.empty();
        }
        long end = System.nanoTime() + shrinkNanos;
        Progress limited = progress.cancelledWhen(() -> System.nanoTime() - end > 0);
        return Shrinker.shrink(subject, seed, MAX_SHRINK_RUNS, Shrinker.Listener.of(limited));
    }

    private void describe(ShrinkResult shrunk, Path base, Progress progress) throws FolderException {
        RunSize size = shrunk.after();
        add("  shrunk to " + Counted.of(size.servers(), "server") + ", " + Counted.of(size.clients(), "client") + ", "
                + Counted.of(size.operations(), "operation") + " and " + Counted.of(size.faults(), "fault") + ":");
        Story.ending(shrunk.run().trace(), MAX_STORY_LINES).forEach(line -> add("    " + line));
        Scenario scenario = shrunk.subject().scenario();
        Path file = base.resolve(scenario.name() + ".yaml").toAbsolutePath();
        RunFolder.NewFile.write(file, SavedCase.text(shrunk));
        // The page shows a failure, not a known bug that fails as expected.
        Subject failing = shrunk.subject().with(scenario.withExpectedFailure(Optional.empty()));
        String reproduce = "@ScenarioTest(\"" + file + "\")";
        add("  report  " + page(failing, shrunk.seed(), base, reproduce, progress));
        add("  case    " + file);
    }
}
