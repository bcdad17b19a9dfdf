package dev.orrery.scenarios.cli;

import dev.orrery.scenarios.cli.options.HistoryArgument;
import dev.orrery.scenarios.cli.options.OutputOptions;
import dev.orrery.scenarios.cli.output.CheckedHistory;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.folder.FolderException;
import dev.orrery.scenarios.history.DefaultLevel;
import dev.orrery.scenarios.history.HistoryChecker;
import dev.orrery.scenarios.history.HistoryFile;
import dev.orrery.scenarios.history.InitialValueHint;
import dev.orrery.scenarios.history.ModelGuess;
import dev.orrery.scenarios.history.RunChecks;
import dev.orrery.scenarios.history.format.HistoryFormat;
import dev.orrery.scenarios.input.UnreadableFileException;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.UnknownWord;
import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.SearchBudget;
import dev.orrery.sim.check.Witness;
import dev.orrery.sim.check.model.Models;
import dev.orrery.sim.history.ControlCharacters;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Provenance;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code orrery check HISTORY}: checks the consistency of a history, recorded by a run or another tool. */
@Command(
        name = "check",
        description = {
            "Checks a recorded history for consistency violations.",
            "",
            "Supports histories from Orrery, Jepsen, Maelstrom, Elle, Porcupine and other tools (see below).",
            "The format is detected from the content, and the data model from the operations. Each key is checked"
                    + " separately. An operation with an unknown outcome may have taken effect at any time after its"
                    + " invocation, or never. If there are no timestamps, the order of the events is used."
        },
        exitCodeList = {
            " 0:no violation was found",
            " 1:the history violates the consistency level",
            " 2:the history does not exist or cannot be read, or no model supports its operations",
            " 3:inconclusive: no operation completed, or the budget was exhausted"
        })
final class CheckCommand extends Subcommand {

    /** The default budget: a search of some seconds. */
    private static final long DEFAULT_STEPS = 100_000_000;

    /** The share of free memory for a search is 1 / this; arrays that grow exist twice for a moment. */
    private static final int HEAP_DIVISOR = 3;

    private static final Pattern WHOLE_NUMBER = Pattern.compile("-?[0-9]{1,18}");

    @Mixin
    private HistoryArgument argument = new HistoryArgument();

    @Option(
            names = {"-m", "--model"},
            paramLabel = "MODEL",
            description = "The data model (see below). Default: detected from the operations.")
    private @Nullable String model;

    @Option(
            names = {"-l", "--level"},
            paramLabel = "LEVEL",
            description = "The consistency level (see below). Default: the run's level, or else the model's strongest"
                    + " level. For grow-only sets, drained queues and counters with final reads, the default"
                    + " is 'eventual'. In a format without timestamps, sessions are always in order.")
    private @Nullable String level;

    @Option(
            names = {"-i", "--initial"},
            paramLabel = "VALUE",
            description = {
                "The initial value of each key: an integer or a string. Applies to registers, counters, strings and"
                        + " a semaphore's permits. Requires the level linearizable, except with the model"
                        + " rw-register."
            })
    private @Nullable String initial;

    @Option(
            names = "--budget",
            paramLabel = "STEPS",
            defaultValue = "" + DEFAULT_STEPS,
            description = "The maximum number of steps in the search for a legal order. Default: ${DEFAULT-VALUE}. The"
                    + " search also gives up when it would use too much of the JVM heap.")
    private long budget = DEFAULT_STEPS;

    @Option(
            names = "--blind",
            description = "Use only what clients observed, and ignore the linearization points in a run's history.")
    private boolean blind;

    @Option(
            names = "--json",
            description = "Print the result as JSON instead of text. docs/histories.md describes the fields.")
    private boolean json;

    @Mixin
    private OutputOptions outputOptions = new OutputOptions();

    @Override
    int execute() throws FolderException, UnreadableFileException {
        try {
            return check();
        } catch (OutOfMemoryError full) {
            report("error: out of memory: "
                    + argument.size().tooLargeFor(Runtime.getRuntime().maxMemory()));
            return ExitCode.INTERNAL;
        }
    }

    private int check() throws FolderException, UnreadableFileException {
        if (budget < 1) {
            throw new UsageException("--budget must be at least 1, not " + budget);
        }
        HistoryFile file = withKnownNames(argument.read());
        Optional<HistoryChecker> run = ofRun(file.history());
        HistoryChecker checker = run.isPresent() ? run.get() : withInitialValue(checker(file));
        boolean isWorkload = run.isPresent() && !new Models().names().contains(checker.model());
        Optional<DefaultLevel> usual = level == null && initial == null && run.isEmpty()
                ? DefaultLevel.of(checker.model(), file.history())
                : Optional.empty();
        List<String> levels = run.isPresent() && level == null
                ? checker.levels()
                : List.of(usual.map(DefaultLevel::name).orElseGet(() -> level(checker, file)));
        long startedAt = System.nanoTime();
        List<CheckResult> results = levels.stream()
                .map(name -> check(checker, name, file.history()))
                .toList();
        long nanos = System.nanoTime() - startedAt;
        CheckedHistory checked = new CheckedHistory(
                argument.name(),
                file,
                run.isPresent() && !isWorkload ? checker(file).model() : checker.model(),
                origin(isWorkload, file),
                usual,
                results,
                nanos);
        CommandOutput output = outputOptions.of(json);
        if (json) {
            output.printDocument(checked.json(model == null));
        } else {
            output.print(
                    output.quiet() ? List.of(checked.verdictLine(output.symbols())) : checked.lines(output.symbols()));
        }
        return ExitCode.of(checked.verdict());
    }

    /** Translates names of operations, unless the history is that of a run, or the model is the user's own. */
    private HistoryFile withKnownNames(HistoryFile file) {
        boolean isOwn = model != null && new Models().isProvided(model);
        return isOwn || file.history().provenance() != null
                ? file
                : file.withKnownNames(
                        HistoryChecker.all().stream().map(HistoryChecker::model).toList());
    }

    /** Returns the checks of the run that recorded the history, unless the command line names other ones. */
    private Optional<HistoryChecker> ofRun(History history) {
        Provenance run = history.provenance();
        return run == null || model != null || initial != null
                ? Optional.empty()
                : RunChecks.of(run)
                        .filter(checker -> level == null || checker.level(level).isPresent());
    }

    private String origin(boolean isWorkload, HistoryFile file) {
        if (model != null || file.history().size() == 0) {
            return "";
        }
        return isWorkload
                ? "from the run's workload"
                : "detected from " + String.join(", ", ModelGuess.operations(file.history()));
    }

    private HistoryChecker checker(HistoryFile file) {
        List<String> names =
                HistoryChecker.all().stream().map(HistoryChecker::model).toList();
        Optional<String> named = model == null ? ModelGuess.of(file.history(), names) : Optional.of(model);
        if (named.isEmpty()) {
            ModelGuess.misfit(file.history()).ifPresent(why -> {
                throw new UsageException(ControlCharacters.escape(why));
            });
            throw new UsageException("no model supports the operations "
                    + String.join(", ", ModelGuess.operations(file.history()))
                    + "; choose one with --model: " + String.join(", ", names));
        }
        return HistoryChecker.named(named.get())
                .orElseThrow(() -> new UsageException(UnknownWord.message("unknown model", named.get(), names)));
    }

    private HistoryChecker withInitialValue(HistoryChecker checker) {
        if (initial == null) {
            return checker;
        }
        Object value = WHOLE_NUMBER.matcher(initial).matches() ? (Object) Long.valueOf(initial) : initial;
        try {
            return checker.beginningWith(value)
                    .orElseThrow(() -> new UsageException("--initial applies only to "
                            + String.join(", ", HistoryChecker.withInitialValues()) + ", not to " + checker.model()));
        } catch (IllegalArgumentException impossible) {
            throw new UsageException(
                    "--initial: a " + checker.model() + " cannot have the initial value " + initial, impossible);
        }
    }

    private String level(HistoryChecker checker, HistoryFile file) {
        HistoryFormat format = file.format();
        boolean hasRealTime = format.hasRealTime() && file.history().isTimed();
        Optional<String> strongest = checker.levels().stream()
                .filter(known -> hasRealTime || !HistoryChecker.needsRealTime(known))
                .findFirst();
        Optional<String> asked = level == null
                ? strongest
                : checker.level(level).map(known -> format.hasRealTime() ? known : HistoryChecker.inSessions(known));
        if (asked.isPresent() && (hasRealTime || !HistoryChecker.needsRealTime(asked.get()))) {
            return asked.get();
        }
        if (level == null || asked.isPresent()) {
            throw new UsageException((format.hasRealTime() ? "a history without invocations" : format.text())
                    + " does not record which operations completed before others started, which is required"
                    + " for "
                    + asked.orElse(checker.levels().get(0)));
        }
        throw new UsageException(
                UnknownWord.message("model " + checker.model() + " has no level", level, checker.levels()));
    }

    private SearchBudget searchBudget() {
        Runtime java = Runtime.getRuntime();
        long free = java.maxMemory() - java.totalMemory() + java.freeMemory();
        return new SearchBudget(
                budget,
                Math.max(1, free / HEAP_DIVISOR),
                "--budget " + (budget > Long.MAX_VALUE / 10 ? Long.MAX_VALUE : 10 * budget),
                "JAVA_TOOL_OPTIONS=-Xmx" + Math.max(2, 2 * (java.maxMemory() >> 30)) + "g");
    }

    private static CheckResult withAdvice(CheckResult result, String advice) {
        return new CheckResult(
                result.name(),
                result.outcome(),
                result.message() + "\n" + advice,
                result.event(),
                result.operations(),
                result.certificate(),
                result.notExercised());
    }

    private CheckResult check(HistoryChecker checker, String asked, History history) {
        try {
            CheckResult result = checker.maker()
                    .check(asked, searchBudget())
                    .check(history, blind ? Witness.NONE : history::placeOf);
            boolean mayBegin =
                    initial == null && HistoryChecker.withInitialValues().contains(checker.model());
            return mayBegin
                    ? InitialValueHint.advice(history, result)
                            .map(advice -> withAdvice(result, advice))
                            .orElse(result)
                    : result;
        } catch (IllegalArgumentException unknown) {
            throw new UsageException(
                    "this history does not fit the model " + checker.model() + ": "
                            + ControlCharacters.escape(String.valueOf(unknown.getMessage())),
                    unknown);
        }
    }
}
