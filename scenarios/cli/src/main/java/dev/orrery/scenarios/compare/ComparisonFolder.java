package dev.orrery.scenarios.compare;

import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.output.Draft;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.FolderName;
import dev.orrery.scenarios.output.OutputFile;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.seeds.ResultSize;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.scenarios.source.InputFile;
import dev.orrery.sim.Progress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The directory of a comparison, with its report and the state from which it can be resumed.
 *
 * @param earlier the size of the result that an earlier command has left for the same comparison
 */
public record ComparisonFolder(Path path, List<Variant> variants, SeedRange seeds, ResultSize earlier) {
    /** The name of the file with the state of a comparison. */
    private static final String PART = "part.json";

    /** Returns a writable directory inside the baseline's directory, named after the other variants and the seeds. */
    public static ComparisonFolder in(Path baseline, List<Variant> variants, SeedRange seeds) throws FolderException {
        String others = variants.stream()
                .skip(1)
                .map(variant -> variant.name().replace(", ", ","))
                .collect(Collectors.joining("+"));
        Path path = baseline.resolve("compare").resolve(FolderName.of(others)).resolve(seeds.toString());
        Draft.check(path, OutputKind.SUMMARY, PART, RunFolder.COMPARISON, RunFolder.REPORT);
        return new ComparisonFolder(
                path, variants, seeds, stored(path.resolve(PART), new ComparisonState(variants, seeds)));
    }

    private static ResultSize stored(Path part, ComparisonState begun) {
        try {
            return read(part, begun).size();
        } catch (FolderException | UsageException other) {
            return begun.size();
        }
    }

    /** Runs the variants, and saves the state from time to time. A resumed comparison starts from the saved state. */
    public Comparison run(boolean resume, int jobs, long limitNanos, Progress progress) throws FolderException {
        Path part = path.resolve(PART);
        ComparisonState begun = new ComparisonState(variants, seeds);
        ComparisonState state = resume ? read(part, begun) : begun;
        return PairedRuns.compare(state, jobs, limitNanos, progress, () -> {
            if (state.size().replaces(earlier)) {
                OutputFile.write(part, OutputKind.SUMMARY, state.text());
            }
        });
    }

    private static ComparisonState read(Path part, ComparisonState begun) throws FolderException {
        try {
            return Files.notExists(part) ? begun : ComparisonState.read(InputFile.read(part), begun);
        } catch (IllegalArgumentException other) {
            throw new UsageException("cannot resume from " + part + ": " + other.getMessage(), other);
        }
    }

    /**
     * Writes the JSON document and the HTML report, if the comparison {@linkplain ResultSize#replaces replaces} the earlier result.
     *
     * @return whether they were written
     */
    public boolean keep(Comparison comparison, String reproduce, Function<Comparison.Failure, String> reproduceFailure)
            throws FolderException {
        if (!new ResultSize(comparison.done(), comparison.verdict() == Verdict.FAIL).replaces(earlier)) {
            return false;
        }
        try (Draft draft = Draft.begin(path, OutputKind.SUMMARY)) {
            draft.write(RunFolder.COMPARISON, ComparisonJson.of(comparison, reproduce, reproduceFailure));
            draft.write(RunFolder.REPORT, ComparisonPage.of(comparison, reproduce, reproduceFailure));
            draft.commit();
        }
        return true;
    }
}
