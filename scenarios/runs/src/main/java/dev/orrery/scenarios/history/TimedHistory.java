package dev.orrery.scenarios.history;

import dev.orrery.reports.input.LatencyUnit;
import dev.orrery.scenarios.history.format.HistoryFormat;
import dev.orrery.scenarios.samples.MeasurementException;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Reading;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A recorded history whose timestamps are known to be nanoseconds from its start. Checks need only the order of events, but latencies need a
 * unit.
 *
 * @param timestamps the origin and the unit of the timestamps, such as {@code start and end in ms}
 */
public record TimedHistory(HistoryFormat format, History history, String timestamps) {
    /** The formats whose readers keep the recorded numbers, which may be timestamps or only positions. */
    private static final Set<HistoryFormat> WITHOUT_UNIT =
            Set.of(HistoryFormat.PORCUPINE_JSON, HistoryFormat.FASTLIN_TEXT, HistoryFormat.POLYLIN_TEXT);

    private static final String GIVE_UNIT = "If they are timestamps, add --time-unit ns, us, ms or s";

    /** No request between processes is faster than this, in nanoseconds. */
    private static final long MIN_PLAUSIBLE = 1_000;

    /**
     * Checks and converts the timestamps of a history.
     *
     * @param file the history, read with the given unit
     * @param given the unit that the user gave, or null
     * @throws MeasurementException if no latency is known
     */
    public static TimedHistory of(HistoryFile file, @Nullable LatencyUnit given) throws MeasurementException {
        History history = file.history();
        if (history.operations().stream().allMatch(operation -> operation.completedAt() == Operation.NEVER)) {
            throw new MeasurementException("no operation completed");
        }
        if (WITHOUT_UNIT.contains(file.format())) {
            return scaled(file, given);
        }
        Reading reading = history.reading();
        boolean hasTimes =
                history.isTimed() && reading != null && !reading.time().isEmpty();
        if (reading != null && hasTimes && reading.unit().isEmpty()) {
            throw new MeasurementException("the unit of " + reading.time() + " is unknown. " + GIVE_UNIT);
        }
        if (reading == null || !hasTimes || !history.hasClock()) {
            throw new MeasurementException("it has no timestamps, only the order of its events. Record when each"
                    + " operation starts and ends, for example in the columns start_ms and end_ms");
        }
        // The unit of a field that is only called "time" is a guess, unless Jepsen wrote it.
        boolean isAssumed = given == null
                && reading.time().equalsIgnoreCase("time")
                && reading.unit().equals("ns")
                && !List.of(HistoryFormat.JEPSEN_EDN, HistoryFormat.JEPSEN_LOG).contains(file.format());
        if (given != null && !reading.unit().equals(given.toString())) {
            throw new MeasurementException("the file already states the unit of " + reading.time() + " ("
                    + reading.unit() + "). Remove --time-unit");
        }
        if (given == null
                && reading.time().equalsIgnoreCase("time")
                && reading.unit().equals("ns")
                && isTooFast(history)) {
            throw new MeasurementException(
                    "if its times were nanoseconds, most operations would take less than 1us. " + GIVE_UNIT);
        }
        // Jepsen counts from the start of the test, but other recorders count from the boot of the machine.
        long origin = history.measurement() == null && start(history) > history.lastAt() / 2 ? start(history) : 0;
        return new TimedHistory(
                file.format(),
                origin == 0 ? history : history.withTimes(time -> Math.max(0, time - origin)),
                reading.time()
                        + (reading.unit().equals("date") ? " as dates" : " in " + reading.unit())
                        + (isAssumed ? " (assumed; to change it, use --time-unit)" : ""));
    }

    private static TimedHistory scaled(HistoryFile file, @Nullable LatencyUnit given) throws MeasurementException {
        if (given == null) {
            throw new MeasurementException("in " + file.format().text()
                    + ", the start and the end of an operation have no unit. " + GIVE_UNIT);
        }
        long origin = start(file.history());
        if (given.nanos(BigDecimal.valueOf(file.history().lastAt() - origin)) == Long.MAX_VALUE) {
            throw new MeasurementException(
                    "its timestamps are too far apart to be in " + given + ". Correct --time-unit");
        }
        return new TimedHistory(
                file.format(),
                file.history().withTimes(time -> given.nanos(BigDecimal.valueOf(time - origin))),
                "start and end in " + given);
    }

    private static long start(History history) {
        return history.operations().stream()
                .mapToLong(Operation::intendedAt)
                .min()
                .orElse(0);
    }

    /** Returns whether most completed operations are implausibly fast. In a simulation, they may be. */
    private static boolean isTooFast(History history) {
        return history.provenance() == null
                && history.operations().stream()
                                .filter(operation -> operation.completedAt() != Operation.NEVER)
                                .mapToInt(operation ->
                                        operation.completedAt() - operation.invokedAt() < MIN_PLAUSIBLE ? 1 : -1)
                                .sum()
                        > 0;
    }
}
