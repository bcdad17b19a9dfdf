package dev.orrery.scenarios.diff;

import dev.orrery.reports.run.RunFolderException;
import dev.orrery.scenarios.folder.RunFolder;
import dev.orrery.scenarios.folder.SavedRun;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.trace.Trace;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The parts of a run that are compared.
 *
 * @param checks the verdict and the message of each check and threshold, by its name
 * @param verdicts the checks without their messages. A check that was not exercised has passed
 * @param faults the description of each executed fault, by its id
 * @param latency the latency of each kind of operation, by its name
 * @param events the traced events
 * @param version the version of Orrery that wrote the result
 */
public record ComparedRun(
        Map<String, String> checks,
        Map<String, String> verdicts,
        Map<String, String> faults,
        Map<String, Latency> latency,
        List<ComparedEvent> events,
        String version) {

    /** The median and the 99th percentile of a latency, in nanoseconds. */
    public record Latency(Measured p50, Measured p99) {}

    /**
     * Reads a run from a folder with a result and a trace.
     *
     * @throws IOException if a file cannot be read
     * @throws RunFolderException if the result is invalid
     * @throws tools.jackson.core.JacksonException if the trace is invalid
     */
    public static ComparedRun read(Path folder) throws IOException, RunFolderException {
        RunResult result = SavedRun.result(folder);
        ComparedEventReader events = new ComparedEventReader();
        // A damaged character is a difference, not a reason to stop.
        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(Files.newInputStream(folder.resolve(RunFolder.TRACE)), StandardCharsets.UTF_8))) {
            lines.lines().forEach(events::read);
        }
        return of(result, events.events());
    }

    /** Returns the parts of a finished run with a trace in memory. */
    public static ComparedRun of(FinishedRun run) {
        return of(run.result(), run);
    }

    /** Returns these parts together with what distinguishes the stored run from its rerun, so that the comparison includes it. */
    public ComparedRun withStored(String difference) {
        Map<String, String> all = new LinkedHashMap<>(checks);
        all.put("stored run, where it differs from its rerun", difference);
        return new ComparedRun(all, verdicts, faults, latency, events, version);
    }

    /** Returns this run with only the verdicts of its checks, for a comparison with another version, whose messages may be worded differently. */
    public ComparedRun withoutMessages() {
        Map<String, String> all = new LinkedHashMap<>(checks);
        all.putAll(verdicts);
        return new ComparedRun(
                all,
                verdicts,
                faults,
                latency,
                events.stream().map(ComparedEvent::withoutMessage).toList(),
                version);
    }

    /** Returns whether the trace has steps, with all state and the events of disks. */
    public boolean hasSteps() {
        return events.stream().anyMatch(event -> event.step() > 0);
    }

    /** Returns this run without state and disks, for a comparison with a trace that has no steps. */
    public ComparedRun withoutState() {
        return new ComparedRun(
                checks,
                verdicts,
                faults,
                latency,
                events.stream().filter(event -> !event.isState()).toList(),
                version);
    }

    /** Returns the parts of a stored result, with the events of a rerun that has a trace in memory. */
    public static ComparedRun of(RunResult result, FinishedRun run) {
        Trace trace = run.trace();
        ComparedEventReader events = new ComparedEventReader();
        for (long event = trace.first(); event <= trace.last(); event++) {
            events.read(trace.line(event));
        }
        return of(result, events.events());
    }

    private static ComparedRun of(RunResult result, List<ComparedEvent> events) {
        Map<String, String> checks = new LinkedHashMap<>();
        Map<String, String> verdicts = new LinkedHashMap<>();
        for (CheckVerdict check : result.checks()) {
            String reason = check.notExercised();
            String verdict = check.verdict().word();
            verdicts.put(check.name(), verdict);
            checks.put(check.name(), reason == null ? verdict + ": " + check.message() : "not exercised: " + reason);
        }
        result.thresholds()
                .forEach(threshold -> checks.put(
                        threshold.name() + " " + threshold.limit(),
                        threshold.verdict().word() + ": "
                                + (threshold.verdict() == Verdict.INCONCLUSIVE
                                        ? threshold.value()
                                        : result.details().measured(threshold).marked(threshold.value()))));
        Map<String, String> faults = new LinkedHashMap<>();
        result.plan().steps().forEach(fault -> faults.put(fault.id(), fault.what()));
        Map<String, Latency> latency = new LinkedHashMap<>();
        result.requests()
                .latency()
                .forEach(each -> latency.put(
                        each.f(),
                        new Latency(
                                result.impact().latency(each.f(), each.p50()),
                                result.impact().latency(each.f(), each.p99()))));
        return new ComparedRun(
                checks, verdicts, faults, latency, events, result.source().version());
    }
}
