package dev.orrery.junit;

import dev.orrery.junit.SeedSearch.Failure;
import dev.orrery.junit.Trial.Played;
import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.migration.Migration;
import dev.orrery.scenarios.regression.CaseReplay;
import dev.orrery.scenarios.regression.Corpus;
import dev.orrery.scenarios.regression.SimilarRuns;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.shrink.Neighbours;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.SetupException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.opentest4j.TestAbortedException;

/** Provides a test for each file of a {@link ScenarioTest}. */
final class ScenarioTestExtension implements TestTemplateInvocationContextProvider {
    private static final Pattern SEED = Pattern.compile("(?m)^seed:\\s*([0-9a-zA-Z_]+)");
    private static final Pattern CHECK = Pattern.compile("(?m)^# check: (.*)");
    private static final Pattern SAVED_CASE = Pattern.compile("(?m)^# signature: ");

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return true;
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        String name = new TestMethod(context).annotation(ScenarioTest.class).value();
        return files(name, context.getRequiredTestClass()).stream().map(FileTest::new);
    }

    private static List<Path> files(String name, Class<?> test) {
        URL resource = test.getClassLoader().getResource(name);
        Path path = resource != null && resource.getProtocol().equals("file")
                ? Path.of(URI.create(resource.toString()))
                : Path.of(name);
        if (Files.isRegularFile(path)) {
            return List.of(path);
        }
        try {
            List<Path> files = new Corpus(path).files();
            if (files.isEmpty()) {
                throw new IllegalArgumentException("no scenario at '" + name
                        + "': it must be a .yaml file or a directory of them, in src/test/resources or relative to "
                        + Path.of("").toAbsolutePath());
            }
            return files;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** The failure of a run that is similar to a saved case. */
    private static final class SimilarFailure extends AssertionError {
        private static final long serialVersionUID = 1;

        final transient Scenario scenario;

        SimilarFailure(String message, Scenario scenario) {
            super(message);
            this.scenario = scenario;
        }
    }

    /** The test of one file. */
    private record FileTest(Path file) implements TestTemplateInvocationContext, InvocationInterceptor {
        @Override
        public String getDisplayName(int index) {
            return String.valueOf(file.getFileName());
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this, new TrialResolver());
        }

        @Override
        public void interceptBeforeEachMethod(
                Invocation<Void> invocation, ReflectiveInvocationContext<Method> called, ExtensionContext context)
                throws Throwable {
            InjectedFields.reject(context);
            invocation.proceed();
        }

        @Override
        public void interceptTestTemplateMethod(
                Invocation<Void> invocation, ReflectiveInvocationContext<Method> called, ExtensionContext context)
                throws Throwable {
            invocation.skip();
            InjectedFields.reject(context);
            TestMethod method = new TestMethod(context);
            String text = TextFile.read(file);
            Matcher written = SEED.matcher(text);
            Seed seed = written.find() ? Seed.parse(written.group(1)) : new Seed(0);
            Optional<Failure> failure = SeedSearch.firstFailure(
                    List.of(seed), false, (index, of, progress) -> run(method, text, of, progress));
            if (failure.isPresent()) {
                throw failed(failure.get(), method, text);
            }
        }

        /** Returns the failure with the name of the file, which some reports omit, and the page of the run. */
        private Throwable failed(Failure failure, TestMethod method, String text) throws InterruptedException {
            Throwable thrown = failure.thrown();
            if (thrown instanceof SetupException setup) {
                return ScriptedTrial.forTest(setup);
            }
            if (!(thrown instanceof AssertionError) || thrown instanceof BrokenRuleError) {
                return thrown;
            }
            List<String> lines = new ArrayList<>(List.of(file.getFileName() + ": " + thrown.getMessage()));
            FailedRun.Origin origin = new FailedRun.Origin(text, 0);
            FailedRun run = thrown instanceof SimilarFailure similar
                    ? new FailedRun(
                            method,
                            similar.scenario.seed().orElseThrow(),
                            trial -> prepare(trial, ScenarioWriter.write(similar.scenario)),
                            Settings.shrinkNanos(),
                            origin)
                    : new FailedRun(method, failure.seed(), trial -> prepare(trial, text), 0, origin);
            lines.addAll(run.describe());
            AssertionError error = new AssertionError(String.join("\n", lines), thrown.getCause());
            error.setStackTrace(thrown.getStackTrace());
            return error;
        }

        /** Sets the scenario. A saved case names the check that failed, which must not fail any more. */
        private Trial prepare(Trial trial, String text) {
            trial.locateAt(file);
            trial.scenario(text);
            return isSavedCase(text) ? trial.edit(scenario -> scenario.withExpectedFailure(Optional.empty())) : trial;
        }

        private static boolean isSavedCase(String text) {
            return SAVED_CASE.matcher(text).find();
        }

        private void run(TestMethod method, String text, Seed seed, Progress progress) throws Throwable {
            Trial trial = prepare(method.trial(seed, Settings.options(progress)), text);
            try {
                method.run(trial);
            } catch (AssertionError failed) {
                Played last = trial.last();
                if (!isSavedCase(text) || last == null || isFailureOfCase(last.run())) {
                    throw failed;
                }
            }
            Matcher check = CHECK.matcher(text);
            if (isSavedCase(text)) {
                String name = check.find() ? Migration.check(check.group(1).strip()) : "";
                Played played = trial.played().get(0);
                requireFixed(
                        method,
                        text,
                        name,
                        Neighbours.lacksRelease(played.run()) ? withReleases(method, text, seed, progress) : played,
                        progress);
            } else {
                trial.played().stream()
                        .flatMap(played -> played.run().result().plan().caveats().stream())
                        .forEach(warning -> System.out.println(file.getFileName() + ": warning: " + warning.text()));
            }
        }

        private static boolean isFailureOfCase(FinishedRun run) {
            return run.result().outcome().verdict() != Verdict.INCONCLUSIVE && !Neighbours.lacksRelease(run);
        }

        /** Runs a case with its whole load, and throws its failure. */
        private Played withReleases(TestMethod method, String text, Seed seed, Progress progress) throws Throwable {
            Trial trial = prepare(method.trial(seed, Settings.options(progress)), text)
                    .edit(Neighbours::withReleases);
            try {
                method.run(trial);
            } catch (AssertionError failed) {
                Played last = trial.last();
                if (last == null) {
                    throw failed;
                } else if (isFailureOfCase(last.run())) {
                    throw new SimilarFailure(
                            String.valueOf(failed.getMessage()), last.run().executedScenario());
                }
            }
            return trial.played().get(0);
        }

        private void requireFixed(TestMethod method, String text, String check, Played played, Progress progress) {
            SimilarRuns.Runner runner = (scenario, seed) -> {
                Played similar =
                        method.attempt(prepare(method.trial(seed, RunOptions.LEAN.progress(progress)), scenario));
                return similar == null ? null : similar.run();
            };
            CaseReplay replay = CaseReplay.ofPassed(
                    Subject.of(played.subject().scenario(), text),
                    played.run(),
                    new SimilarRuns(check, Settings.similarRuns(), runner, progress));
            String state = replay.outcome().describe(check) + ": " + replay.reason();
            Scenario similar = replay.similar();
            if (similar != null) {
                throw new SimilarFailure(state, similar);
            } else if (replay.outcome().verdict() != Verdict.PASS) {
                throw new TestAbortedException("the case " + state);
            }
            System.out.println(file.getFileName() + " " + state);
        }
    }
}
