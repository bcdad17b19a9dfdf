package dev.orrery.junit;

import dev.orrery.junit.SeedSearch.Failure;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.SetupException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.opentest4j.TestAbortedException;

/** Runs a {@link SimulationTest} with its seeds in place of the single call by JUnit. */
final class SimulationTestExtension extends TrialResolver implements InvocationInterceptor {

    @Override
    public void interceptTestMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> called, ExtensionContext context)
            throws Throwable {
        invocation.skip();
        InjectedFields.reject(context);
        TestMethod method = new TestMethod(context);
        SimulationTest settings = method.annotation(SimulationTest.class);
        List<Seed> seeds = Settings.seeds(settings.seeds(), settings.regressions());
        PassedSeeds passed = new PassedSeeds();
        SortedMap<Integer, TestAbortedException> skipped = new ConcurrentSkipListMap<>();
        Optional<Failure> failure = SeedSearch.firstFailure(seeds, !method.sharesInstances(), (index, seed, thread) -> {
            try {
                run(method, seed, thread, /* checksRules= */ index == 0, passed);
            } catch (TestAbortedException assumption) {
                skipped.put(index, assumption);
            }
        });
        if (failure.isEmpty() && skipped.containsKey(0)) {
            int first = IntStream.range(0, seeds.size())
                    .filter(index -> !skipped.containsKey(index))
                    .findFirst()
                    .orElseThrow(() -> skipped.get(0));
            failure = SeedSearch.firstFailure(
                    List.of(seeds.get(first)),
                    /* inParallel= */ false,
                    (index, seed, thread) -> run(method, seed, thread, /* checksRules= */ true, new PassedSeeds()));
        }
        if (failure.isPresent()) {
            int before = failure.get().index()
                    - skipped.headMap(failure.get().index()).size();
            int chosen = Settings.isSingleSeed() ? 1 : settings.regressions().length;
            throw failed(failure.get(), method, before, Math.max(0, before + 1 - chosen));
        }
        // Fewer seeds than the test asks for may well miss a rare state.
        boolean hasAllSeeds = seeds.size() >= settings.seeds();
        passed.requirePass(hasAllSeeds);
        if (!passed.neverTrue().isEmpty() && hasAllSeeds) {
            throw new AssertionError(
                    "sometimes \"" + String.join("\" and \"", passed.neverTrue()) + "\" was never true in "
                            + Counted.of(seeds.size(), "seed") + ": add seeds or faults that lead to this state");
        }
        passed.describe(method.type().getSimpleName() + "."
                        + called.getExecutable().getName())
                .forEach(System.out::println);
        if (!skipped.isEmpty()) {
            System.out.println("  an assumption skipped " + Counted.of(skipped.size(), "seed"));
        }
    }

    /** Runs one seed. One seed of each test also checks that the system follows the rules of simulated code. */
    private static void run(
            TestMethod method, Seed seed, SimulationThread thread, boolean checksRules, PassedSeeds passed)
            throws Throwable {
        Trial trial = method.trial(seed, Settings.options(thread));
        AssertionError idle;
        try {
            idle = method.callAmongSeeds(trial);
        } finally {
            if (checksRules) {
                requireNoForbiddenCalls(trial, method);
            }
            thread.requireNoOthers(trial.classes());
        }
        if (trial.played().isEmpty()) {
            throw new BrokenRuleError("the test did not run its trial: end it with .run(Duration.ofSeconds(20))");
        }
        if (checksRules && !Settings.isSingleSeed()) {
            Determinism.check(method, seed, thread);
        }
        passed.add(trial, idle);
    }

    @Override
    public void interceptBeforeEachMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> called, ExtensionContext context)
            throws Throwable {
        InjectedFields.reject(context);
        skipWithoutDriver(invocation, called);
    }

    @Override
    public void interceptAfterEachMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> called, ExtensionContext context)
            throws Throwable {
        skipWithoutDriver(invocation, called);
    }

    /** Skips JUnit's own call of a method that takes a driver, which exists only during the run of a seed. */
    private static void skipWithoutDriver(Invocation<Void> invocation, ReflectiveInvocationContext<Method> called)
            throws Throwable {
        if (TestMethod.driver(called.getExecutable()).isPresent()) {
            invocation.skip();
        } else {
            invocation.proceed();
        }
    }

    private static void requireNoForbiddenCalls(Trial trial, TestMethod method) {
        List<String> allowed = List.of(method.annotation(SimulationTest.class).allowedCalls());
        Set<String> calls = ForbiddenCalls.in(trial.classes(), method.type(), allowed);
        if (!calls.isEmpty()) {
            throw new BrokenRuleError("the system depends on more than the seed:\n  " + String.join("\n  ", calls)
                    + "\n  If no result depends on a call, list it in @SimulationTest(allowedCalls = …)");
        }
    }

    private static String passedBefore(long seeds) {
        if (seeds == 1) {
            return ", and the seed before it passes";
        }
        return seeds == 0 ? "" : ", and the " + seeds + " seeds before it pass";
    }

    private static Throwable failed(Failure failure, TestMethod method, int before, int searched)
            throws InterruptedException {
        Throwable thrown = failure.thrown();
        if (thrown instanceof SetupException setup) {
            return ScriptedTrial.forTest(setup);
        }
        if (thrown instanceof BrokenRuleError || !(thrown instanceof Exception || thrown instanceof AssertionError)) {
            return thrown;
        }
        List<String> lines = new ArrayList<>();
        lines.add("seed " + failure.seed().brief() + " fails"
                + passedBefore(before) + ": "
                + (thrown instanceof AssertionError ? thrown.getMessage() : thrown));
        FailedRun failed = new FailedRun(
                method, failure.seed(), trial -> trial, Settings.shrinkNanos(), new FailedRun.Origin("", searched));
        List<String> run = failed.describe();
        if (run.isEmpty() && thrown instanceof RuntimeException) {
            return thrown; // The trial is not valid, whatever the seed is.
        }
        lines.addAll(run);
        lines.add("  replay  " + method.command(failure.seed()));
        AssertionError error = new AssertionError(
                String.join("\n", lines), thrown instanceof AssertionError ? thrown.getCause() : thrown);
        // The first line is that of the test.
        error.setStackTrace(Arrays.stream(thrown.getStackTrace())
                .dropWhile(frame -> !SimulationThread.isOfUser(frame))
                .toArray(StackTraceElement[]::new));
        Arrays.stream(thrown.getSuppressed()).forEach(error::addSuppressed);
        return error;
    }
}
