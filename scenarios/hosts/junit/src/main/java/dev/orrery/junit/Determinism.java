package dev.orrery.junit;

import dev.orrery.scenarios.replay.LineDifference;
import dev.orrery.scenarios.replay.Replay.Different;
import dev.orrery.scenarios.replay.TraceComparison;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.runtime.TemporaryFiles;
import java.io.BufferedOutputStream;
import java.io.OutputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The proof that a system is deterministic: a seed runs twice, and all events with their messages are the same. */
final class Determinism {
    private Determinism() {}

    /**
     * Runs a test twice more with a seed that passes. These runs also detect messages that are changed after they were sent.
     *
     * @throws Throwable if the runs differ, or a message is changed: a {@link BrokenRuleError}
     */
    static void check(TestMethod method, Seed seed, Progress progress) throws Throwable {
        RunOptions options = RunOptions.DEFAULT.paranoid(true).progress(progress);
        Path trace = TemporaryFiles.create("trace", ".jsonl");
        try {
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(trace), 1 << 16)) {
                method.callAmongSeeds(method.trial(seed, options.recording(new Recording.Stream(out, false, false))));
            } catch (AssertionError changed) {
                throw new BrokenRuleError(String.valueOf(changed.getMessage()), changed.getStackTrace());
            }
            try (TraceComparison comparison = new TraceComparison(trace)) {
                Trial again = method.trial(seed, options.recording(new Recording.Stream(comparison, false, false)));
                method.callAmongSeeds(again);
                Different difference = comparison.difference();
                if (difference != null) {
                    throw new BrokenRuleError(describe(difference, again.classes()));
                }
            }
        } finally {
            Files.deleteIfExists(trace);
        }
    }

    private static String describe(Different difference, List<Class<?>> classes) {
        List<String> lines = new ArrayList<>();
        lines.add("two runs of the same seed differ at event " + difference.event() + ":");
        lines.addAll(LineDifference.of("first", difference.recorded(), "second", difference.replayed()));
        lines.add("  " + cause(classes));
        return String.join("\n", lines);
    }

    /** Returns the probable cause of a difference between two runs. */
    static String cause(List<Class<?>> classes) {
        List<String> shared = sharedFields(classes);
        return shared.isEmpty()
                ? names(classes)
                        + " must depend only on the host and on messages: not on the iteration order of a HashSet"
                        + " or HashMap whose keys do not override hashCode, nor on files or static state"
                : "runs share " + String.join(", ", shared) + ": make it a field of the process";
    }

    private static String names(List<Class<?>> classes) {
        return String.join(" and ", classes.stream().map(Class::getName).toList());
    }

    /** Returns the static fields that can change. */
    private static List<String> sharedFields(List<Class<?>> classes) {
        List<String> fields = new ArrayList<>();
        for (Class<?> each : classes) {
            for (Field field : each.getDeclaredFields()) {
                int modifiers = field.getModifiers();
                boolean isConstant = Modifier.isFinal(modifiers)
                        && (field.getType().isPrimitive()
                                || field.getType().isEnum()
                                || field.getType().isRecord()
                                || field.getType() == String.class);
                if (Modifier.isStatic(modifiers) && !field.isSynthetic() && !isConstant) {
                    fields.add("the static field " + each.getName() + "." + field.getName());
                }
            }
        }
        return fields;
    }
}
