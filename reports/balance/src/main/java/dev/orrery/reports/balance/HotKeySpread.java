package dev.orrery.reports.balance;

import dev.orrery.reports.keys.KeyCounts;
import java.util.Arrays;

/**
 * The result of spreading the requests for the hottest keys over all nodes, in proportion to their weights.
 *
 * @param keys the number of keys that are spread
 * @param fraction their fraction of all requests
 * @param maxOverMean the highest load of requests afterwards
 */
record HotKeySpread(int keys, double fraction, double maxOverMean) {
    /** More keys are not a list that a user would maintain, and many of them would not stay hot. */
    private static final int MAX_KEYS = 20;

    /** Returns the fewest hot keys that reach a max/mean, or else the number of them that comes closest. It can be zero. */
    static HotKeySpread toReach(Assignment current, double target) {
        KeyCounts keys = current.keys();
        Load before = current.usage().requests();
        long[] remaining = new long[current.nodes().size()];
        Arrays.setAll(remaining, before::on);
        HotKeySpread best = new HotKeySpread(0, 0, before.maxOverMean());
        int count = 0;
        long spread = 0;
        for (int key : keys.hottest(MAX_KEYS)) {
            if (best.maxOverMean <= target || !isHot(keys, key)) {
                break;
            }
            count++;
            spread += keys.requests(key);
            remaining[current.owner(key)] -= keys.requests(key);
            double fraction = (double) spread / keys.requests();
            // The spread requests add the same relative load to every node.
            double result = fraction + (1 - fraction) * new Load(current.nodes(), remaining).maxOverMean();
            if (result < best.maxOverMean) {
                best = new HotKeySpread(count, fraction, result);
            }
        }
        return best;
    }

    /** Returns whether a key gets over twice the mean number of requests, or over a tenth of all requests. */
    private static boolean isHot(KeyCounts keys, int key) {
        return keys.requests(key) > 2.0 * keys.requests() / keys.size()
                || keys.requests(key) > Math.max(1, 0.1 * keys.requests());
    }
}
