package dev.orrery.scenarios.result;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * Latency statistics of successful operations, in nanoseconds from each operation's intended start. The values are exact: a quantile is the
 * smallest latency that at least that fraction of the operations did not exceed.
 *
 * @param f the operation name, or {@value #ALL}
 * @param count the number of completed operations, at least 1
 * @param mean the mean, rounded down
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public record LatencyFigures(String f, long count, long p50, long p90, long p99, long p999, long max, long mean) {

    /** The name for all operations together. */
    public static final String ALL = "all";

    /** Returns the statistics for all successful operations, followed by the statistics per operation name; empty if none succeeded. */
    public static List<LatencyFigures> of(History history) {
        return of(history.operations());
    }

    /** Returns the overall and per-name statistics for the successful operations in a list; empty if none succeeded. */
    public static List<LatencyFigures> of(List<Operation> operations) {
        Latencies all = new Latencies();
        Map<String, Latencies> byName = new TreeMap<>();
        for (Operation operation : operations) {
            if (operation.outcome() == Operation.Outcome.OK) {
                long latency = operation.completedAt() - operation.intendedAt();
                all.add(latency);
                byName.computeIfAbsent(operation.f(), f -> new Latencies()).add(latency);
            }
        }
        List<LatencyFigures> figures = new ArrayList<>();
        if (all.count > 0) {
            figures.add(all.figures(ALL));
            byName.forEach((f, latencies) -> figures.add(latencies.figures(f)));
        }
        return figures;
    }

    private static final class Latencies {
        private long[] values = new long[64];
        private int count;

        void add(long latency) {
            if (count == values.length) {
                values = Arrays.copyOf(values, 2 * count);
            }
            values[count++] = latency;
        }

        LatencyFigures figures(String f) {
            Arrays.sort(values, 0, count);
            long sum = 0;
            for (int i = 0; i < count; i++) {
                sum += values[i];
            }
            return new LatencyFigures(
                    f,
                    count,
                    quantile(500),
                    quantile(900),
                    quantile(990),
                    quantile(999),
                    values[count - 1],
                    sum / count);
        }

        /** Returns the value at place ⌈n · q⌉ of n sorted values, counted from 1. */
        private long quantile(long thousandths) {
            return values[(int) ((count * thousandths + 999) / 1000) - 1];
        }
    }
}
