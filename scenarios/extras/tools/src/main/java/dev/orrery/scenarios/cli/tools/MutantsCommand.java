package dev.orrery.scenarios.cli.tools;

import dev.orrery.scenarios.campaign.Campaign;
import dev.orrery.scenarios.campaign.CampaignResult;
import dev.orrery.scenarios.campaign.MutantFamily;
import dev.orrery.scenarios.campaign.MutantOutcome;
import dev.orrery.scenarios.campaign.MutantResults;
import dev.orrery.scenarios.campaign.MutantSearch;
import dev.orrery.scenarios.campaign.MutantsPage;
import dev.orrery.scenarios.cli.ExitCode;
import dev.orrery.scenarios.cli.Interruption;
import dev.orrery.scenarios.cli.Subcommand;
import dev.orrery.scenarios.cli.options.JobsOption;
import dev.orrery.scenarios.cli.options.OutputOptions;
import dev.orrery.scenarios.invocation.Invocation;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.UnknownWord;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.OutputFile;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.source.ScenarioText;
import dev.orrery.sim.Progress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code orrery mutants}: tests whether the checks find the bugs planted in the algorithms. */
@Command(
        name = "mutants",
        hidden = true,
        description = {
            "Plants known bugs, and reports which of them the checks find.",
            "",
            "Each bug is planted on its own, and searched for with the same scenarios (campaign/...), which are not"
                    + " tailored to it. Half of the runs are random variations of these scenarios. A bug counts as"
                    + " found only if the same run does not fail without it.",
            "",
            "For each bug, the table shows the check that found it, the seed, and the number of runs and events. The"
                    + " result does not depend on the machine or the number of threads."
        },
        exitCodeList = {
            " 0:every bug was found; with --correct: no run failed",
            " 1:a bug was not found; with --correct: a run failed",
            " 2:the command line is invalid, or a file cannot be written",
            "130:interrupted"
        },
        footer = {
            "%nExamples:%n",
            "  orrery mutants",
            "  orrery mutants --family raft --seeds 500",
            "  orrery mutants --mutant R20 --shrink",
            "  orrery mutants --correct --hunt --seeds 200000",
            "  orrery mutants --correct --family raft --coverage",
            "  orrery mutants --hunt raft-nemesis --seeds 500",
            "  orrery mutants --json | jq \".[] | select(.found | not)\""
        })
final class MutantsCommand extends Subcommand {
    /** The file with the results. */
    private static final String RESULT = "mutants.json";

    /** The maximum number of earlier runs; more would take months. */
    private static final long MAX_SKIPPED = 1_000_000_000;

    @Option(
            names = "--family",
            paramLabel = "FAMILY",
            description = "The algorithms to test: ${COMPLETION-CANDIDATES}. Default: all.")
    private @Nullable MutantFamily family;

    @Option(
            names = "--mutant",
            paramLabel = "CODE",
            split = ",",
            description = "The codes of the bugs to plant, such as R20 or R20,P03. Default: all.")
    private List<String> codes = new ArrayList<>();

    @Option(names = "--correct", description = "Test the algorithms without planted bugs. No run may fail.")
    private boolean correct;

    @Option(
            names = "--coverage",
            description = "With --correct: also list the coverage gaps, except the intentional ones.")
    private boolean coverage;

    @Option(
            names = "--hunt",
            paramLabel = "SCENARIO",
            arity = "0..1",
            description =
                    "Search for each bug twice and compare the number of runs: first by varying only the seed, then"
                            + " with only the variations that `orrery sweep --hunt` generates. Uses this scenario,"
                            + " or the campaign if omitted. With --correct, runs only variations.")
    private @Nullable String hunt;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description = "The maximum number of runs per bug, across all scenarios. Default: ${DEFAULT-VALUE}.")
    private long seeds = 10_000;

    @Option(
            names = "--after",
            paramLabel = "N",
            description = "The number of runs to skip for each bug, to resume an interrupted campaign.")
    private long after;

    @Mixin
    private JobsOption jobs = new JobsOption();

    @Option(
            names = "--shrink",
            description = "Shrink each failed run to a minimal case. Without this option, shrinking stops after "
                    + MutantSearch.QUICK_MAX_RUNS + " runs.")
    private boolean shrink;

    @Option(names = "--json", description = "Print the results as JSON instead of text.")
    private boolean json;

    @Option(names = "--markdown", description = "Print a Markdown page that describes all planted bugs, and exit.")
    private boolean markdown;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "The output directory. Results and failed runs are written to DIR/mutants. Default:"
                    + " ${DEFAULT-VALUE}.")
    private Path out = Path.of("runs");

    @Mixin
    private OutputOptions outputOptions = new OutputOptions();

    @Override
    protected int execute() throws FolderException {
        if (markdown) {
            out().print(MutantsPage.text());

            return ExitCode.OK;
        }
        checkOptions();
        Subject base = hunt == null || hunt.isEmpty()
                ? null
                : ScenarioText.read(hunt).parse(null, Overrides.NONE).subject();
        Path directory = out.resolve("mutants");
        Campaign.RunRange range = new Campaign.RunRange(after, seeds);
        MutantSearch search = new MutantSearch(
                base == null ? null : base.scenario(), correct, hunt != null, shrink, range, jobs.count(), directory);
        List<MutantFamily> families = family == null ? List.of(MutantFamily.values()) : List.of(family);
        List<String> planted = families.stream()
                .flatMap(each -> search.codes(each, codes).stream())
                .toList();
        if (planted.isEmpty() || !planted.containsAll(codes)) {
            throw new UsageException("the system of " + hunt
                    + " does not have all selected bugs: change --mutant, --family or the scenario");
        }
        Path result = directory.resolve(RESULT);
        OutputFile.check(result, OutputKind.SUMMARY);
        MutantResults results = new MutantResults(correct);
        MutantsTable table = new MutantsTable(outputOptions.of(json), correct, results);
        try (Interruption interruption = Interruption.watch()) {
            for (MutantFamily each : families) {
                for (String code : search.codes(each, codes)) {
                    search(search, each, code, table, interruption);
                }
            }
            if (interruption.isRequested() && Files.exists(result)) {
                Invocation.report(
                        "this campaign was interrupted, so " + result + " still contains the earlier campaign");
            } else {
                OutputFile.write(result, OutputKind.SUMMARY, results.document());
            }
            table.end();
            return ExitCode.of(results.verdict(), interruption.isRequested());
        }
    }

    private void checkOptions() {
        List<String> known = family == null ? MutantFamily.allCodes() : family.codes();
        for (String code : codes) {
            if (!known.contains(code)) {
                throw new UsageException(UnknownWord.message("--mutant: unknown bug", code, known));
            }
        }
        if (correct && !codes.isEmpty()) {
            throw new UsageException("--correct and --mutant cannot be combined");
        }
        if (correct && hunt != null && !hunt.isEmpty()) {
            throw new UsageException("--correct does not accept a scenario: `orrery sweep " + hunt
                    + " --hunt` runs the correct algorithm");
        }
        if (coverage && !correct) {
            throw new UsageException(
                    "--coverage requires --correct, because the search for a planted bug stops when the bug is found");
        }
        if (seeds < 1) {
            throw new UsageException("--seeds must be at least 1, not " + seeds);
        }
        if (after < 0 || after > MAX_SKIPPED) {
            throw new UsageException("--after must be from 0 to " + MAX_SKIPPED + ", not " + after);
        }
    }

    private void search(
            MutantSearch search, MutantFamily each, String code, MutantsTable table, Interruption interruption)
            throws FolderException {
        if (interruption.isRequested()) {
            return;
        }
        Progress progress = interruption.cancelling(table.begin(each, code));
        MutantOutcome outcome = search.run(each, code, progress);
        table.add(outcome);
        CampaignResult finding = outcome.first().result();
        if (coverage && finding.failure() == null) {
            table.printHoles(each, finding.holes());
        }
        if (!finding.complete()) {
            table.printResume("--family " + each + (correct ? " --correct" : " --mutant " + code) + " --after "
                    + (after + finding.runs()) + " --seeds " + (seeds - finding.runs())
                    + (hunt == null ? "" : (" --hunt " + hunt).stripTrailing()));
        }
    }
}
