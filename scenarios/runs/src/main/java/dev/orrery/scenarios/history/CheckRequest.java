package dev.orrery.scenarios.history;

import dev.orrery.scenarios.history.format.HistoryFormat;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.UnknownWord;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.check.Check;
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

/**
 * A request to check a recorded history. Whatever it omits comes from the run that recorded the history, or from the operations.
 *
 * @param initial the initial value of each key
 * @param budget the maximum number of steps in the search for a legal order
 * @param blind whether the linearization points in the history are ignored
 */
public record CheckRequest(
        @Nullable String model,
        @Nullable String level,
        @Nullable String initial,
        long budget,
        boolean blind) {

    /** The default budget. */
    public static final long DEFAULT_STEPS = 100_000_000;

    /** The share of free memory for a search is 1 / this; arrays that grow exist twice for a moment. */
    private static final int HEAP_DIVISOR = 3;

    private static final Pattern WHOLE_NUMBER = Pattern.compile("-?[0-9]{1,18}");

    /**
     * Checks a history.
     *
     * @throws UsageException if the model or the level is unknown, or does not fit the history
     */
    public CheckedHistory check(String historyName, HistoryFile read) {
        HistoryFile file = withKnownNames(read);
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
        List<CheckVerdict> results = levels.stream()
                .map(name -> check(checker, name, file.history()))
                .toList();
        long nanos = System.nanoTime() - startedAt;
        return new CheckedHistory(
                historyName,
                file,
                run.isPresent() && !isWorkload ? checker(file).model() : checker.model(),
                origin(isWorkload, file),
                usual,
                results,
                nanos);
    }

    /**
     * Returns the requested check for a run, whose limits do not depend on the machine.
     *
     * @throws UsageException if the model or the level does not fit the history
     */
    public Check.OnHistory forRun(HistoryFile file) {
        HistoryChecker checker = checker(file);
        String name = DefaultLevel.of(checker.model(), file.history())
                .filter(usual -> level == null)
                .map(DefaultLevel::name)
                .orElseGet(() -> level(checker, file));
        return new Check.OnHistory(
                name,
                "model " + checker.model(),
                () -> CheckWithTies.of(checker.maker().check(name, budget), name, file.history()));
    }

    /** Translates names of operations, unless the history comes from a run, or the model is the user's own. */
    public HistoryFile withKnownNames(HistoryFile file) {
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

    private CheckVerdict check(HistoryChecker checker, String asked, History history) {
        try {
            CheckResult result = CheckWithTies.of(checker.maker().check(asked, searchBudget()), asked, history)
                    .check(history, blind ? Witness.NONE : history::placeOf);
            boolean mayBegin =
                    initial == null && HistoryChecker.withInitialValues().contains(checker.model());
            Optional<String> advice = mayBegin ? InitialValueHint.advice(history, result) : Optional.empty();
            return new CheckVerdict(
                            result.name(),
                            Verdict.of(result.outcome()),
                            result.message() + advice.map(text -> "\n" + text).orElse(""),
                            null,
                            null,
                            result.operations(),
                            result.certificate(),
                            result.notExercised())
                    .ofKind(result.kind());
        } catch (IllegalArgumentException unknown) {
            throw new UsageException(
                    "this history does not fit the model " + checker.model() + ": "
                            + ControlCharacters.escape(String.valueOf(unknown.getMessage())),
                    unknown);
        }
    }
}
