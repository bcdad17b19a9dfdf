package dev.orrery.reports.latency;

import dev.orrery.reports.log.LogField;
import dev.orrery.reports.log.LogPeriod;
import dev.orrery.reports.log.RequestReader;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.history.TimedHistory;
import dev.orrery.sim.history.ControlCharacters;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Measurement;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.time.Durations;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A file that was read, with what was detected and what it lacks.
 *
 * @param times the fields and units of its times
 * @param zone null for local times without a zone
 * @param resolution the nanoseconds between two possible timestamps
 * @param dropped the requests that were due but never sent
 * @param unreadable the lines that seem to be requests, but were skipped
 * @param upgraded the long-lived connections, which were set aside
 * @param period null for a history
 * @param durationDoubt why the durations may not be the whole latencies, or null
 */
public record LogSource(
        String name,
        String format,
        String times,
        boolean hasDates,
        @Nullable ZoneOffset zone,
        long resolution,
        boolean hasAllFailures,
        boolean omitsTimeouts,
        long dropped,
        long unreadable,
        long upgraded,
        boolean isLoadTest,
        boolean appendsRuns,
        RequestReader.Checks checks,
        Map<String, LongSummaryStatistics> proxyEvents,
        @Nullable LogPeriod period,
        @Nullable String durationDoubt,
        boolean hasCoarseDurations,
        List<String> notes) {
    static LogSource of(String name, RequestReader log, long withoutStart, long withoutDuration, long upgraded) {
        List<String> notes = new ArrayList<>(log.warnings());
        if (log.emptyTransactions() > 0) {
            notes.add("the log lacks the samples of " + Format.count(log.emptyTransactions(), "transaction")
                    + ", including any failures; run JMeter with -Jjmeter.save.saveservice.subresults=true");
        }
        if (upgraded > 0) {
            notes.add("omitted " + Format.count(upgraded, "upgraded connection") + " (status "
                    + (log.format().startsWith("traefik") ? "0 or " : "") + "101), such as WebSockets");
        }
        if (withoutStart > 0) {
            notes.add("skipped " + Format.count(withoutStart, "request") + " without a valid time");
        }
        if (!log.has(LogField.DURATION)) {
            notes.add("found no durations; if the lines have them, give the format with --log-format, and otherwise log"
                    + " $request_time in nginx or %D in Apache");
        } else if (withoutDuration > 0) {
            notes.add("the latencies omit " + Format.count(withoutDuration, "request") + " without a duration");
        }
        Optional.ofNullable(log.durationDoubt()).ifPresent(notes::add);
        Optional.ofNullable(log.statusDoubt()).ifPresent(notes::add);
        if (log.clock().hidesPeriod()) {
            notes.add(String.valueOf(log.clock().rounding()));
        }
        if (log.clock().hasCoarseDurations()) {
            notes.add("the durations are in whole seconds, so each may be off by a second");
        }
        if (!log.has(LogField.STATUS)
                && !(log.hasOnlyDurations() && log.ignoredFields().isEmpty())) {
            notes.add(
                    "found no status, so requests without an error count as successful; to name the field, add --log-format status=NAME");
        }
        addIgnored(notes, log.ignoredFields());
        return new LogSource(
                ControlCharacters.escape(name),
                log.description(),
                log.clock().description(),
                log.clock().hasDates() && !log.clock().hidesPeriod(),
                log.clock().zone(),
                log.clock().resolution(),
                log.hasAllFailures() && log.emptyTransactions() == 0 && log.statusDoubt() == null,
                log.omitsTimeouts(),
                log.dropped(),
                log.unreadable() + withoutStart,
                upgraded,
                log.isLoadTest(),
                log.appendsRuns(),
                log.checks(),
                log.proxyEvents(),
                log.period(),
                log.durationDoubt(),
                log.clock().hasCoarseDurations(),
                notes);
    }

    static LogSource of(String name, TimedHistory recorded) {
        History history = recorded.history();
        List<String> notes = new ArrayList<>();
        Measurement run = history.measurement();
        notes.add(
                run == null
                        ? "this history has no deadlines, warm-up or unsent requests, so each sent operation counts with its own outcome"
                        : "as in the run, the requests count that were due from " + Durations.brief(run.from())
                                + " until " + Durations.brief(run.until()));
        if (run != null && run.removedFrom(history) > 0) {
            notes.add("the file lacks " + Format.count(run.removedFrom(history), "operation")
                    + " of the run, but the totals include them");
        }
        if (run != null && !run.operation().isEmpty()) {
            notes.add("the headline's latency and its limits cover '" + run.operation()
                    + "', and a sequence of operations is one request in a percentage");
        }
        Optional.ofNullable(history.reading()).ifPresent(reading -> addIgnored(notes, reading.ignored()));
        long zeros = history.operations().stream()
                .filter(operation -> operation.completedAt() == operation.intendedAt())
                .count();
        if (zeros > 0) {
            notes.add(
                    Format.count(zeros, "operation")
                            + " took less than one tick of the clock; the charts show a latency of 0 at the lower end of the axis");
        }
        boolean isCoarse = history.operations().stream()
                .allMatch(operation -> operation.completedAt() == Operation.NEVER
                        || (operation.completedAt() - operation.intendedAt()) % Timeline.SECOND == 0);
        return new LogSource(
                ControlCharacters.escape(name),
                recorded.format().text(),
                ControlCharacters.escape(recorded.timestamps()),
                /* hasDates= */ false,
                /* zone= */ null,
                /* resolution= */ 1,
                /* hasAllFailures= */ true,
                /* omitsTimeouts= */ false,
                /* dropped= */ 0,
                /* unreadable= */ 0,
                /* upgraded= */ 0,
                /* isLoadTest= */ false,
                /* appendsRuns= */ false,
                new RequestReader.Checks(0, 0, ""),
                Map.of(),
                /* period= */ null,
                /* durationDoubt= */ null,
                isCoarse,
                notes);
    }

    /** Returns the reason for a range that covers some unreadable lines. */
    static String unreadable(long lines) {
        return Format.count(lines, "line") + " could not be read: remove any that are not requests";
    }

    private static void addIgnored(List<String> notes, Collection<String> fields) {
        if (!fields.isEmpty()) {
            notes.add("ignored fields: " + ControlCharacters.escape(Format.brief(String.join(", ", fields), 300)));
        }
    }
}
