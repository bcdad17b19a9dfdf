package dev.orrery.scenarios.sweep;

import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.output.Draft;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.OutputFile;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.seeds.ResultSize;
import dev.orrery.scenarios.source.InputFile;
import dev.orrery.sim.random.Seed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The folder of a sweep: {@code runs/<scenario>/sweep/<seeds>/}, with its summary and the state from which it can be
 * resumed. The parts of one sweep share a folder.
 */
public final class SweepFolder {
    private final Path path;
    private final String suffix;
    /** The size of the result that an earlier command has left for the same sweep. */
    private final ResultSize earlier;

    private SweepFolder(Path path, SweepPlan plan) {
        this.path = path;
        this.suffix = plan.isWhole() ? "" : "-" + plan.part() + "-of-" + plan.of();
        this.earlier = size(new Summary(stored(plan)));
    }

    /**
     * Returns the directory of a sweep, which need not exist.
     *
     * @param base the folder of all runs
     * @throws FolderException if the folder cannot be created
     */
    public static SweepFolder of(Path base, SweepPlan plan) throws FolderException {
        Path path = base.resolve(plan.scenario())
                .resolve("sweep")
                .resolve(plan.seeds().toString());
        Draft.check(path, OutputKind.SUMMARY);
        return new SweepFolder(path, plan);
    }

    /** Checks that the state and the summary can be written. */
    public void check() throws FolderException {
        OutputFile.check(part(), OutputKind.SUMMARY);
        OutputFile.check(summary(), OutputKind.SUMMARY);
        OutputFile.check(report(), OutputKind.SUMMARY);
    }

    private Part stored(SweepPlan plan) {
        try {
            return read(plan);
        } catch (FolderException | IllegalArgumentException other) {
            return Part.begin(plan);
        }
    }

    private static ResultSize size(Summary summary) {
        return new ResultSize(summary.seeds(), summary.verdict() == Verdict.FAIL);
    }

    /** Returns the number of seeds that an earlier command has run for the same sweep. */
    public long earlier() {
        return earlier.seeds();
    }

    /** Returns the file with the state of the sweep, a {@link PartFile}. */
    public Path part() {
        return path.resolve("part" + suffix + ".json");
    }

    /** Returns the directory. */
    public Path path() {
        return path;
    }

    /** Returns the HTML report. */
    public Path report() {
        return path.resolve("report" + suffix + ".html");
    }

    /** Writes the HTML report of a stored sweep, if the directory contains a sweep. */
    public static void writeReport(Path directory) throws FolderException {
        Path state = directory.resolve("part.json");
        if (Files.exists(state) && Files.exists(directory.resolve("summary.json"))) {
            try {
                Summary summary = new Summary(PartFile.read(InputFile.read(state)));
                List<Long> worstSeeds = summary.worstSeeds().stream()
                        .filter(seed -> Files.isDirectory(directory.resolve(new Seed(seed).brief())))
                        .toList();
                String html = new SweepPage(summary, List.of(), worstSeeds).html();
                OutputFile.write(directory.resolve(RunFolder.REPORT), OutputKind.SUMMARY, html);
            } catch (IllegalArgumentException corrupt) {
                throw new UsageException("cannot read " + state + ": " + corrupt.getMessage(), corrupt);
            }
        }
    }

    /** Returns the file with the summary, a {@link SummaryJson} without the speed. */
    public Path summary() {
        return path.resolve("summary" + suffix + ".json");
    }

    /**
     * Reads the state of the sweep; that before the first run if there is no file.
     *
     * @param plan the sweep to resume
     * @throws FolderException if the file cannot be read
     * @throws IllegalArgumentException if the file is not a part, or one of another sweep; the message says so
     */
    public Part read(SweepPlan plan) throws FolderException {
        if (Files.notExists(part())) {
            return Part.begin(plan);
        }
        Part part = PartFile.read(InputFile.read(part()));
        String difference =
                Merge.difference(part.plan(), plan, part.plan().inputs().changes(plan.inputs()));
        if (!difference.isEmpty()) {
            throw new IllegalArgumentException(difference + "; to start again, omit --resume");
        }
        return part;
    }

    /** Reads the state as {@link #read} does, and reports the state of another sweep as a usage error. */
    public Part resume(SweepPlan plan) throws FolderException {
        try {
            return read(plan);
        } catch (IllegalArgumentException other) {
            throw new UsageException("cannot resume from " + part() + ": " + other.getMessage(), other);
        }
    }

    /**
     * Writes the state of the sweep, unless it covers fewer seeds than that of an earlier command.
     *
     * @param done the number of seeds that were run
     * @param part the text of a {@link PartFile}
     * @throws FolderException if the file cannot be written
     */
    public void save(long done, String part) throws FolderException {
        if (new ResultSize(done, /* hasFailure= */ false).replaces(earlier)) {
            OutputFile.write(part(), OutputKind.SUMMARY, part);
        }
    }

    /**
     * Writes the summary and the state of the sweep, if it {@linkplain ResultSize#replaces replaces} the earlier result.
     *
     * @param stored the groups whose examples get run directories, to which the report links
     * @param storesWorst whether the worst seeds get run directories in this directory
     * @return whether they were written
     * @throws FolderException if a file cannot be written
     */
    public boolean keep(Summary summary, List<Group> stored, boolean storesWorst) throws FolderException {
        if (!size(summary).replaces(earlier)) {
            return false;
        }
        try (Draft draft = Draft.begin(path, OutputKind.SUMMARY)) {
            draft.write(String.valueOf(part().getFileName()), PartFile.text(summary.part()));
            draft.writeText(String.valueOf(summary().getFileName()), out -> SummaryJson.write(summary, null, out));
            draft.write(
                    String.valueOf(report().getFileName()),
                    new SweepPage(summary, stored, storesWorst ? summary.worstSeeds() : List.of()).html());
            draft.commit();
        }
        return true;
    }
}
