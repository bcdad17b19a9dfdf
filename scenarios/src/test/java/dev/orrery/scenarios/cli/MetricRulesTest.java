package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.listing.MetricRules;
import org.junit.jupiter.api.Test;

/** {@code orrery explain} shows the counting rules of the reference page. */
final class MetricRulesTest {
    @Test
    void everyWordShowsItsRules() {
        for (MetricRules rules : MetricRules.all()) {
            for (String word : rules.words()) {
                assertTrue(explain(word).contains(rules.markdown().replaceAll("\\s+", " ")), word);
            }
        }
    }

    @Test
    void anyPercentileShowsTheRulesForLatenciesOnly() {
        String text = explain("read-latency.p95");
        assertTrue(text.contains("Latency starts when a request is due"), text);
        assertFalse(text.contains("Time without requests"), text);
    }

    private static String explain(String word) {
        return orrery("explain", word).out().replaceAll("\\s+", " ");
    }
}
