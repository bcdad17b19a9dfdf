package dev.orrery.reports.queueing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The workers that explain a server's log.
 *
 * @param likely the best explanation; {@link Workers#AMPLE} unless the log proves that requests waited
 * @param fewest the lowest capacity that the log does not contradict
 * @param most the highest capacity that the log does not contradict
 */
public record ServerModel(Workers likely, Workers fewest, Workers most) {
    /** The difference in log-likelihood that chance does not explain. */
    private static final double MARGIN = 6;

    /** The fraction of the evidence for waiting that may be an error of the model. */
    private static final double MODEL_ERROR = 0.02;

    /** The log-likelihood per request that the true workers may lose if times are guessed, which hides waiting. */
    private static final double BLUR = 0.015;

    /** The log-likelihood per request that one queue may gain from short pauses of the proxy. Guessed times hide such pauses. */
    private static final double PAUSES = 0.05;

    /** The fraction of the requests that must find a server crowded to show that its throughput has levelled off. */
    private static final double MIN_CROWDED = 0.05;

    /** Fits servers that have the same workers, unless one of their logs contradicts that. */
    public static List<ServerModel> of(List<ServerLog> logs, boolean isCoarse) {
        List<Workers> candidates =
                candidates(logs.stream().mapToInt(ServerLog::peak).reduce(1, Math::max));
        double blur = isCoarse ? BLUR : 0;
        Map<Workers, Double> total = new LinkedHashMap<>();
        List<ServerModel> separate = new ArrayList<>();
        for (ServerLog log : logs) {
            double ample = log.likelihood(Workers.AMPLE);
            Map<Workers, Double> gains = new LinkedHashMap<>();
            candidates.forEach(workers -> gains.put(workers, log.likelihood(workers) - ample));
            gains.forEach((workers, gain) -> total.merge(workers, gain, Double::sum));
            separate.add(choose(gains, blur * log.size()));
        }
        ServerModel common =
                choose(total, blur * logs.stream().mapToInt(ServerLog::size).sum());
        boolean areAlike = separate.stream().allMatch(own -> own.allows(common.likely.count()));
        return areAlike
                ? Collections.nCopies(logs.size(), common.provenBy(logs))
                : IntStream.range(0, logs.size())
                        .mapToObj(i -> separate.get(i).provenBy(List.of(logs.get(i))))
                        .toList();
    }

    /**
     * Removes the upper limit of shared cores unless the servers often had far more requests than cores. Until then, a server whose requests merely
     * slow each other, as in a batch, looks the same.
     */
    private ServerModel provenBy(List<ServerLog> logs) {
        long crowded = logs.stream()
                .mapToLong(log -> log.concurrencies()
                        .filter(present -> present > 2 * likely.count())
                        .count())
                .sum();
        boolean levelledOff =
                crowded >= MIN_CROWDED * logs.stream().mapToInt(ServerLog::size).sum();
        return !likely.isShared() || levelledOff ? this : new ServerModel(likely, fewest, Workers.AMPLE);
    }

    private static List<Workers> candidates(int peak) {
        List<Workers> candidates = new ArrayList<>();
        for (int count = 1; count <= peak && count < Workers.AMPLE.count(); count += 1 + count / 32) {
            candidates.addAll(List.of(new Workers(count, false), new Workers(count, true)));
        }
        candidates.add(Workers.AMPLE);
        return candidates;
    }

    /** Returns whether one queue for all servers explains their logs clearly better than a queue for each. */
    public static boolean shareAQueue(List<ServerLog> logs, boolean isCoarse) {
        ServerLog all = ServerLog.merged(logs);
        double pauses = isCoarse ? 0 : PAUSES * all.size();
        return bestGain(all)
                > 1.1 * logs.stream().mapToDouble(ServerModel::bestGain).sum() + 3 * MARGIN + pauses;
    }

    private static double bestGain(ServerLog log) {
        return candidates(log.peak()).stream()
                        .mapToDouble(log::likelihood)
                        .max()
                        .orElseThrow()
                - log.likelihood(Workers.AMPLE);
    }

    /** Takes the gain in log-likelihood over ample workers, in the order of capacity. */
    private static ServerModel choose(Map<Workers, Double> gains, double blur) {
        Map.Entry<Workers, Double> best = Collections.max(gains.entrySet(), Map.Entry.comparingByValue());
        double needed = (1 - MODEL_ERROR) * best.getValue() - MARGIN;
        gains.values().removeIf(gain -> gain < needed - blur);
        Workers fewest = gains.keySet().iterator().next();
        gains.values().removeIf(gain -> gain < needed);
        Workers most = List.copyOf(gains.keySet()).get(gains.size() - 1);
        return new ServerModel(most.equals(Workers.AMPLE) ? most : best.getKey(), fewest, most);
    }

    /** Returns whether the log is consistent with a number of workers. */
    public boolean allows(int count) {
        return count >= fewest.count() && count <= most.count();
    }

    /** Returns whether the log shows the capacity, because requests waited for it. */
    public boolean waited() {
        return !most.equals(Workers.AMPLE);
    }
}
