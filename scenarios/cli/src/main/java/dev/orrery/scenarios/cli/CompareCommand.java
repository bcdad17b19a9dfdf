package dev.orrery.scenarios.cli;

import dev.orrery.reports.input.UnreadableFileException;
import dev.orrery.reports.log.LogOptions;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.cli.options.Converters;
import dev.orrery.scenarios.cli.options.JobsOption;
import dev.orrery.scenarios.cli.options.LogFormatOption;
import dev.orrery.scenarios.cli.options.OpenOption;
import dev.orrery.scenarios.cli.options.OutputOptions;
import dev.orrery.scenarios.cli.options.VariantOptions;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.ComparisonSummary;
import dev.orrery.scenarios.cli.output.ProgressDisplay;
import dev.orrery.scenarios.compare.Comparison;
import dev.orrery.scenarios.compare.ComparisonFolder;
import dev.orrery.scenarios.compare.ComparisonJson;
import dev.orrery.scenarios.compare.Variant;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.scenarios.source.ScenarioArgument;
import dev.orrery.scenarios.source.ScenarioSource;
import dev.orrery.scenarios.source.ScenarioText;
import dev.orrery.scenarios.sweep.JUnitReport.TestCase;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orrery compare SCENARIO --set KEY=VALUE}: runs variants of a scenario with the same seeds, and compares them. */
@Command(
        name = "compare",
        description = {
            "Compares variants of a scenario under the same seeds, or two logs.",
            "",
            "Each variant is compared with the baseline: the unchanged scenario, or the first of several systems or"
                    + " scenarios. Checks decide first, then your thresholds and the metrics that they limit, and then service and"
                    + " latency. The result names the best variant with its margin, and -v adds every metric.",
            "For two request logs, compares their latency and errors, in total, by endpoint and by server."
        },
        exitCodeList = {
            " 0:all runs passed, regardless of which variant is better",
            " 1:a run failed a check, or a run or a log missed a threshold",
            " 2:the command line or a scenario is invalid, or a file cannot be written",
            " 3:inconclusive: nothing failed, but a run or a threshold had no verdict",
            "70:internal error in Orrery",
            "130:interrupted; the comparison covers the seeds that were run"
        },
        footer = {
            "%nExamples:%n",
            "  orrery compare raft-leader-isolated --set system.options.pre-vote=false",
            "  orrery compare raft-leader-isolated --set system.nodes=3,7 --seeds 200",
            "  orrery compare raft-nemesis --set nemesis=null",
            "  orrery compare raft-steady --base duration=2m --set system.options.heartbeat=20ms,100ms",
            "  orrery compare raft-leader-isolated --system raft-kv,multi-paxos-kv",
            "  orrery compare raft-nemesis --set nemesis=null --seeds 10000 --resume",
            "  orrery compare before.log after.log --threshold \"p99 <= +10%%\" --junit results.xml",
            "  orrery compare old.yaml new.yaml --json | jq \".variants[0].result\""
        })
final class CompareCommand extends Subcommand {

    @Parameters(
            paramLabel = "SCENARIO",
            arity = "1..*",
            description = "Scenario files, or names of bundled scenarios. If you specify several, the first is the"
                    + " baseline. You can also specify two request logs.")
    private List<String> scenarios = List.of();

    @Mixin
    private VariantOptions options = new VariantOptions();

    @Option(
            names = "--seeds",
            paramLabel = "SEEDS",
            defaultValue = "100",
            description = "The number of seeds, such as 200 for 0 to 199, or a range, such as 0x0..0xFF. Default:"
                    + " ${DEFAULT-VALUE}. More seeds reveal smaller differences.")
    private SeedRange seeds = SeedRange.parse("100");

    @Option(
            names = "--threshold",
            paramLabel = "LIMIT",
            description =
                    "A limit for all variants, such as \"p99 < 500ms\" or \"west:unavailable < 5s\", or for the later log."
                            + " With a sign, it limits the change between two logs: \"p99 <= +10%%\", \"mean < +5ms\" or"
                            + " \"failed < +0.5pp\". Can be repeated.")
    private List<String> thresholds = List.of();

    @Mixin
    private JUnitOption junit = new JUnitOption();

    @Mixin
    private JobsOption jobs = new JobsOption();

    @Option(
            names = "--time-limit",
            paramLabel = "TIME",
            converter = Converters.ToDuration.class,
            description = "Stop after this time, such as 10m. The comparison then covers the seeds that were run.")
    private long timeLimit = Long.MAX_VALUE;

    @Option(names = "--resume", description = "Resume an interrupted comparison from the state in its directory.")
    private boolean resume;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "The output directory for the HTML report. Default: ${DEFAULT-VALUE}.")
    private Path out = Path.of("runs");

    @Option(names = "--json", description = "Print the comparison as JSON instead of text.")
    private boolean json;

    @Mixin
    private OpenOption open = new OpenOption();

    @Mixin
    private LogFormatOption logFormat = new LogFormatOption();

    @Option(names = "--run", paramLabel = "RUN", description = LogFile.RUN_DESCRIPTION)
    private @Nullable String logRun;

    @Option(
            names = "--time-unit",
            paramLabel = "UNIT",
            description = "For a request log: the unit of its times, if the file does not state it: ns, us, ms or s.")
    private @Nullable String timeUnit;

    @Mixin
    private OutputOptions outputOptions = new OutputOptions();

    @Override
    protected int execute() throws Exception {
        return junit.record("compare", this::compare);
    }

    private JUnitOption.Tested compare() throws FolderException, UnreadableFileException {
        CommandOutput output = outputOptions.of(json);
        LogOptions logOptions = LogFile.options(logFormat, timeUnit, scenarios.size());
        LogComparisonRun logs =
                new LogComparisonRun(spec.commandLine().getParseResult(), scenarios, logOptions, logRun, output);
        if (logs.applies()) {
            return JUnitOption.Tested.of(logs.run(out, typedCommand(), thresholds, open));
        }
        return compareScenarios(output);
    }

    private JUnitOption.Tested compareScenarios(CommandOutput output) throws FolderException {
        checkOptions();
        options.limit(thresholds);
        Map<Variant, ScenarioArgument> variants = variants(output);
        List<Variant> compared = List.copyOf(variants.keySet());
        try (Interruption interruption = Interruption.watch()) {
            if (output.isDetailed()) {
                output.print(List.of(ComparisonSummary.heading(compared, seeds, output.symbols())));
                compared.stream()
                        .flatMap(variant -> variant.subject().inputs().stream())
                        .distinct()
                        .forEach(note -> output.printField("input", note));
            }

            Path baseline = out.resolve(variants.values().iterator().next().folder());
            ComparisonFolder folder = ComparisonFolder.in(baseline, compared, seeds);
            Comparison comparison;
            try (ProgressDisplay display = output.progress()) {
                Progress progress = interruption.cancelling(display.ofSteps("seeds", 0));
                comparison = folder.run(resume, jobs.count(), timeLimit, progress);
            }
            if (comparison.done() == 0) {
                output.report("the comparison stopped before one seed had run on all variants");
                return tested(comparison, interruption, _ -> "");
            }
            Map<Variant, Function<Seed, Reproduction>> commands = new LinkedHashMap<>();
            for (Map.Entry<Variant, ScenarioArgument> variant : variants.entrySet()) {
                commands.put(variant.getKey(), variant.getValue().reproductions(out, List.of()));
            }
            Function<Comparison.Failure, Reproduction> reproduction = failure ->
                    Objects.requireNonNull(commands.get(failure.variant())).apply(failure.seed());
            Function<Comparison.Failure, String> anywhere = reproduction.andThen(Reproduction::anywhere);
            if (json) {
                output.printDocument(ComparisonJson.of(comparison, reproduce(variants.values()), anywhere));
            } else {
                print(comparison, reproduction, output);
            }
            Path page = folder.path().resolve(RunFolder.REPORT);
            if (folder.keep(comparison, reproduce(variants.values()), anywhere)) {
                output.printPath("report", page);
                open.show(page);
            } else {
                output.report("note: this comparison ran fewer seeds than an earlier comparison, so " + folder.path()
                        + " still covers " + Format.count(folder.earlier().seeds(), "seed"));
            }
            if (comparison.done() < seeds.count() && !json) {
                output.printField("to resume", "run the same command with --resume");
            }
            return tested(comparison, interruption, anywhere);
        }
    }

    private static JUnitOption.Tested tested(
            Comparison comparison, Interruption interruption, Function<Comparison.Failure, String> reproduce) {
        return new JUnitOption.Tested(
                ExitCode.of(comparison.verdict(), interruption.isRequested()),
                comparison.outcomes().stream()
                        .map(outcome -> testCase(outcome, comparison, reproduce))
                        .toList());
    }

    private static TestCase testCase(
            Comparison.Outcome outcome, Comparison comparison, Function<Comparison.Failure, String> reproduce) {
        Optional<Comparison.Failure> failure = comparison.failures().stream()
                .filter(each -> each.variant().equals(outcome.variant()))
                .findFirst();
        String message = failure.map(each ->
                        Format.count(each.seeds()) + " of " + Format.count(comparison.done(), "seed") + " failed")
                .orElse(outcome.verdict() == Verdict.PASS ? "all runs passed" : "not every run had a verdict");
        String details = Stream.concat(
                        outcome.limits().stream().map(limit -> limit.title() + ": " + limit.text()),
                        failure.map(each -> "reproduce: " + reproduce.apply(each)).stream())
                .collect(Collectors.joining("\n", message + "\n", ""));
        return new TestCase(outcome.variant().name(), outcome.verdict(), message, details, details);
    }

    private void checkOptions() {
        if (scenarios.size() == 1 && options.isEmpty()) {
            throw new UsageException("nothing to compare " + scenarios.get(0)
                    + " with: add --set KEY=VALUE, --system NAME or another" + " scenario");
        }
        if (scenarios.contains(ScenarioSource.STANDARD_INPUT)) {
            throw new UsageException(
                    "compare cannot read standard input, because its runs could not be reproduced; specify a file");
        }
    }

    /** Returns the variants in their order. */
    private Map<Variant, ScenarioArgument> variants(CommandOutput output) {
        Map<String, String> names = new LinkedHashMap<>();
        Map<List<Object>, String> spellings = new LinkedHashMap<>();
        Map<Variant, ScenarioArgument> variants = new LinkedHashMap<>();
        for (String word : scenarios) {
            for (ScenarioArgument argument : options.variants(ScenarioText.read(word))) {
                String name = name(argument);
                String content = ScenarioWriter.write(
                        respelled(argument.subject().scenario(), spellings).withName("any"));
                String equal = names.putIfAbsent(content, name);
                if (equal == null) {
                    variants.put(new Variant(name, argument.subject()), argument);
                } else {
                    output.report("'" + name + "' is the same as '" + equal + "', so it is skipped");
                }
            }
        }
        if (variants.size() < 2) {
            throw new UsageException("nothing to compare: there is only one variant");
        }
        return variants;
    }

    /** Gives each option of the system the spelling that its value had first, because {@code 150ms} can mean {@code 150ms..300ms}. */
    private static Scenario respelled(Scenario scenario, Map<List<Object>, String> spellings) {
        SystemSpec system = scenario.system();
        for (var option : system.provider().options()) {
            String text = system.options().texts().getOrDefault(option.name(), option.initial());
            String first = spellings.computeIfAbsent(
                    Arrays.asList(option.name(), system.options().get(option)), value -> text);
            system = first.equals(text) ? system : system.with(option.name(), first);
        }
        return scenario.withSystem(system);
    }

    private String name(ScenarioArgument argument) {
        String name = options.name(argument);
        if (scenarios.size() > 1) {
            return name.isEmpty() ? argument.word() : argument.word() + ", " + name;
        }
        return name.isEmpty() ? Variant.UNCHANGED : name;
    }

    private void print(
            Comparison comparison, Function<Comparison.Failure, Reproduction> reproduction, CommandOutput output) {
        ComparisonSummary summary = new ComparisonSummary(comparison, output.symbols());
        if (output.verbose()) {
            output.print(summary.metrics());
        }
        output.printWrapped(summary.results());
        for (Comparison.Failure failure : comparison.failures()) {

            output.printField("reproduce", reproduction.apply(failure).typed());
        }
    }

    private String reproduce(Collection<ScenarioArgument> variants) throws FolderException {
        List<String> words = new ArrayList<>(List.of("compare"));
        if (variants.stream().anyMatch(variant -> variant.subject().overrides().isPrivate())) {
            for (ScenarioArgument variant : variants) {
                words.add(variant.saveCopy(out));
            }
        } else {
            words.addAll(scenarios);
            words.addAll(options.words());
        }
        words.addAll(List.of("--seeds", seeds.toString()));
        return Reproduction.anywhere(words);
    }
}
