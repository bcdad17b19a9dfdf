package dev.orrery.reports.latency;

import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.log.LogField;
import dev.orrery.scenarios.log.RequestReader;
import dev.orrery.sim.history.ControlCharacters;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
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
        long withoutDuration,
        @Nullable String durationDoubt,
        boolean hasCoarseDurations,
        List<String> notes) {
    static LogSource of(String name, RequestReader log, long withoutStart, long withoutDuration) {
        List<String> notes = new ArrayList<>(log.warnings());
        if (log.emptyTransactions() > 0) {
            notes.add("the log lacks the samples of " + Format.count(log.emptyTransactions(), "transaction")
                    + ", including any failures; run JMeter with -Jjmeter.save.saveservice.subresults=true");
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
        if (log.clock().hasCoarseDurations()) {
            notes.add("the durations are in whole seconds, so each may be off by a second");
        }
        if (!log.has(LogField.STATUS)) {
            notes.add(
                    "found no status, so requests without an error count as successful; to name the field, add --log-format status=NAME");
        }
        if (!log.ignoredFields().isEmpty()) {
            notes.add("ignored fields: " + Format.brief(String.join(", ", log.ignoredFields()), 300));
        }
        return new LogSource(
                ControlCharacters.escape(name),
                log.description(),
                log.clock().description(),
                log.clock().hasDates(),
                log.clock().zone(),
                log.resolution(),
                log.hasAllFailures() && log.emptyTransactions() == 0 && log.statusDoubt() == null,
                log.omitsTimeouts(),
                log.dropped(),
                log.unreadable() + withoutStart,
                withoutDuration,
                log.durationDoubt(),
                log.clock().hasCoarseDurations(),
                notes);
    }
}
