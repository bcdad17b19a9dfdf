package dev.orrery.reports.latency;

import dev.orrery.reports.queueing.ServerLog;
import dev.orrery.reports.queueing.ServerModel;
import dev.orrery.scenarios.result.LatencyFigures;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The point of a load test from which more load only raised the latency.
 *
 * @param window the first window with nearly the highest throughput
 * @param peak the first window with nearly the highest concurrency
 * @param perSecond the mean number of responses per second between them
 * @param workers the only number of workers that explains the log; 0 if there is none, or the timestamps are too coarse
 */
record Saturation(int window, int peak, double perSecond, int workers) {
    private static final int MODELLED_REQUESTS = 2_000;

    static Optional<Saturation> in(RequestTable table, LogAnalysis log) {
        int knee = firstNearMaximum(log, WindowRates::ended);
        int peak = firstNearMaximum(log, WindowRates::concurrency);
        IntToDoubleFunction growth = window -> Math.min(
                log.concurrency[window] / log.concurrency[knee],
                log.charted(window).millis(LatencyFigures::p50)
                        / log.charted(knee).millis(LatencyFigures::p50));
        // An incident also raises the latency, but not gradually from the moment at which a rising rate levels off.
        boolean isGradual =
                peak > knee + 3 && growth.applyAsDouble((knee + peak) / 2) > 1.4 && growth.applyAsDouble(peak) > 2;
        double rate = IntStream.range(knee, peak)
                .mapToDouble(window -> log.rates.get(window).ended())
                .average()
                .orElse(0);
        if (!isGradual
                || log.rates.get(0).started() > 0.6 * rate
                || !log.sources.get(0).isLoadTest()) {
            return Optional.empty();
        }
        List<ServerLog.Visit> visits = IntStream.range(0, table.size())
                .filter(request -> table.duration(request) >= 0)
                .skip(Math.max(0, Arrays.stream(log.completions, 0, knee + 1).sum() - MODELLED_REQUESTS / 2))
                .limit(MODELLED_REQUESTS)
                .mapToObj(request -> new ServerLog.Visit(table.start(request), table.duration(request)))
                .toList();
        ServerLog server = new ServerLog(visits);
        boolean isCoarse = log.sources.get(0).resolution() >= Timeline.SECOND;
        ServerModel model = ServerModel.of(List.of(server), isCoarse).get(0);
        int workers = model.most().count();
        double busy =
                rate * Arrays.stream(server.work(model.likely())).average().orElse(0) / 1e9;
        boolean isCertain = !isCoarse && model.fewest().count() == workers && Math.abs(workers / busy - 1) < 0.15;
        return Optional.of(new Saturation(knee, peak, rate, isCertain ? workers : 0));
    }

    private static int firstNearMaximum(LogAnalysis log, ToDoubleFunction<WindowRates> value) {
        double near = 0.85 * log.rates.stream().mapToDouble(value).max().orElseThrow();
        return (int) log.rates.stream()
                .mapToDouble(value)
                .takeWhile(each -> each < near)
                .count();
    }
}
