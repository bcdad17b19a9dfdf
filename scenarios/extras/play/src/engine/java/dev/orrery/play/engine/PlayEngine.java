package dev.orrery.play.engine;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.ProblemReport;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.ResultDocument;
import dev.orrery.scenarios.result.ResultJson;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSExport;
import org.teavm.jso.typedarrays.Int8Array;

/** The methods that the page calls: a scenario in, its run out. */
public final class PlayEngine {
    /** The seed of a scenario that has none. */
    private static final Seed DEFAULT_SEED = new Seed(1);

    /** Stands between the parts of an answer. */
    private static final String SEPARATOR = "\0";

    /** Stands for the index after the last element of a list, in the key of a change. */
    private static final String END = ".+=";

    private static ShortTrace trace = new ShortTrace();

    private PlayEngine() {}

    /** Does nothing: the compiler needs a main method, and the page calls the others. */
    public static void main(String[] arguments) {}

    /**
     * Runs a changed scenario and records all events.
     *
     * @param yaml the text of the scenario
     * @param changes a line for each change, as {@code --set} has them: {@code seed=7}; {@code faults.+=…} adds an element
     * @return the text of the changed scenario and {@code result.json}, with a NUL between them. If the scenario is invalid, only the report of its
     *     errors.
     * @see #nextOfTrace()
     */
    @JSExport
    public static String run(String yaml, String changes) {
        ScenarioReader.Reading original = ScenarioReader.read("scenario", yaml);
        if (original.scenario() == null) {
            return report(original);
        }
        Scenario before = original.scenario();
        String text = ScenarioWriter.write(before.withSeed(before.seed().orElse(DEFAULT_SEED)));
        ScenarioReader.Reading changed =
                ScenarioReader.read("scenario", text, overrides(before, changes), Catalog.onClassPath());
        if (changed.scenario() == null) {
            // The reader never sees the lines of the changes, so their positions would not help.
            return changed.problems().stream()
                    .map(Problem::message)
                    .collect(Collectors.joining("; ", "This change is not possible: ", "."));
        }
        String written = ScenarioWriter.write(changed.scenario());
        trace = new ShortTrace();
        String result = run(changed.scenario(), written, changed.scenario().seed(), trace);
        return written + SEPARATOR + result;
    }

    /**
     * Returns the next bytes of the latest run's {@code trace.jsonl}, which are valid until the next call; null at the end. A very long trace lacks its end.
     */
    @JSExport
    public static @Nullable Int8Array nextOfTrace() {
        return trace.next();
    }

    /** Returns the latest run's {@code trace.jsonl} at once, for callers on the JVM. */
    public static String wholeTrace() {
        return trace.toString(StandardCharsets.UTF_8);
    }

    /** Returns the changes with the index of each new element. */
    private static Overrides overrides(Scenario scenario, String changes) {
        Map<String, Integer> sizes = new LinkedHashMap<>();
        sizes.put("faults", scenario.faults().faults().size());
        sizes.put("network.deliveries", scenario.network().deliveries().size());
        sizes.put("workload.operations", scenario.workload().planned().size());
        List<String> arguments = new ArrayList<>();
        for (String change : changes.split("\n", -1)) {
            int end = change.indexOf(END);
            if (end >= 0 && sizes.containsKey(change.substring(0, end))) {
                arguments.add(added(change, sizes.merge(change.substring(0, end), 1, Integer::sum) - 1));
            } else if (!change.isEmpty()) {
                arguments.add(change);
            }
        }
        return new Overrides(arguments);
    }

    private static String added(String change, int index) {
        int end = change.indexOf(END);
        String key = change.substring(0, end);
        String value = change.substring(end + END.length());
        return index == 0 ? key + "=[" + value + "]" : key + "." + index + "=" + value;
    }

    /**
     * Returns what can be done with the system of a scenario, as JSON; null if the scenario is invalid. See {@link SystemFacts}.
     */
    @JSExport
    public static @Nullable String facts(String yaml) {
        Scenario scenario = ScenarioReader.read("scenario", yaml).scenario();
        return scenario == null ? null : SystemFacts.json(scenario);
    }

    /**
     * Places keys on servers.
     *
     * @param servers their names, with spaces between them
     * @param vnodes the number of points of each server on a ring; 0 for the hash modulo the number of servers, which has no replicas
     * @param keys their names, with spaces between them
     * @return a line for each key, and then for each point of the ring: the hash as a signed number, and the servers that store it
     */
    @JSExport
    public static String place(String servers, int vnodes, int replicas, String keys) {
        return KeyPlaces.text(servers.split(" ", -1), vnodes, replicas, keys.split(" ", -1));
    }

    /**
     * Runs a scenario with a seed, to compare the result with that of another platform.
     *
     * @param traced whether the events are recorded too; the last line of the trace has a hash of all lines
     * @return {@code result.json} and the last line of the trace
     */
    @JSExport
    public static String summary(String yaml, String seed, boolean traced) {
        Scenario scenario = ScenarioReader.read("scenario", yaml).scenario();
        LastLine last = new LastLine();
        return scenario == null
                ? "invalid"
                : run(scenario, yaml, Optional.of(Seed.parse(seed)), traced ? last : null) + last.text;
    }

    private static String run(Scenario scenario, String text, Optional<Seed> seed, @Nullable OutputStream trace) {
        RunOptions options =
                trace == null ? RunOptions.DEFAULT : RunOptions.DEFAULT.recording(new Recording.Stream(trace));
        StringWriter result = new StringWriter();
        ResultJson.DOCUMENT.write(
                new ResultDocument(
                        Runs.run(Subject.of(scenario, text), seed.orElse(DEFAULT_SEED), options)
                                .result(),
                        ""),
                result);
        return result.toString();
    }

    private static String report(ScenarioReader.Reading reading) {
        boolean lacksSystem =
                reading.problems().stream().anyMatch(problem -> problem.code() == ProblemCode.UNKNOWN_SYSTEM);
        return new ProblemReport(reading.sources(), reading.problems()).text()
                + (lacksSystem
                        ? "The playground omits load-balancer, services and real servers. For those, use `orrery run`.\n"
                        : "");
    }

    /** Keeps the beginning of a trace: a browser cannot show more. */
    private static final class ShortTrace extends ByteArrayOutputStream {
        private static final int MAX_BYTES = 48 << 20;

        /** Outside of Java's heap, where JavaScript reads it in place. A long string would take longer than the run. */
        private final ByteBuffer piece = ByteBuffer.allocateDirect(1 << 16);

        private int place;

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            if (size() < MAX_BYTES) {
                super.write(bytes, offset, length);
            }
        }

        @Nullable
        Int8Array next() {
            int length = Math.min(piece.capacity(), count - place);
            piece.clear();
            piece.put(buf, place, length);
            piece.flip();
            place += length;
            return length == 0 ? null : Int8Array.fromJavaBuffer(piece.slice());
        }
    }

    /** Keeps the last text that was written at once. */
    private static final class LastLine extends OutputStream {
        private String text = "";

        @Override
        public void write(int one) {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            text = new String(bytes, offset, length, StandardCharsets.UTF_8);
        }
    }
}
