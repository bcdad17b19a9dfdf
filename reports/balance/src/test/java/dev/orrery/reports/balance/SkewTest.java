package dev.orrery.reports.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.reports.keys.KeyCounts;
import dev.orrery.reports.keys.KeyFields;
import dev.orrery.reports.keys.KeyReader;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SkewTest {

    @Test
    @Tag("slow")
    void noPlacementIsBelowTheFloor() throws Exception {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            long[] requests = random.longs(1 + random.nextInt(7), 1, 30).toArray();
            int[] weights = random.ints(3, 1, 4).toArray();
            double best = IntStream.range(0, (int) Math.pow(3, requests.length))
                    .mapToDouble(digits -> maxOverMean(
                            requests,
                            weights,
                            IntStream.iterate(digits, rest -> rest / 3).map(rest -> rest % 3)))
                    .min()
                    .orElseThrow();
            assertTrue(Skew.of(keys(requests), nodes(weights)).floor() <= best + 1e-9, "seed " + seed);
        }
    }

    @Test
    void fourEqualKeysPutTwoOnOneOfThreeNodes() throws Exception {
        assertEquals(1.5, Skew.of(keys(5, 5, 5, 5), nodes(1, 1, 1)).floor(), 1e-9);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.6, 1})
    void nineInTenRandomPlacementsAreInTheRange(double zipfExponent) throws Exception {
        long[] requests = LongStream.rangeClosed(1, 5_000)
                .map(rank -> Math.round(10_000 / Math.pow((double) rank, zipfExponent)))
                .toArray();
        int[] weights = {1, 1, 1, 1, 1, 1};
        Skew skew = Skew.of(keys(requests), nodes(weights));
        long within = IntStream.range(0, 500)
                .mapToDouble(seed -> maxOverMean(requests, weights, new Random(seed).ints(0, weights.length)))
                .filter(result -> result >= skew.low() && result <= skew.high())
                .count();
        assertEquals(0.9, within / 500.0, 0.06, "seeds 0 to 499");
    }

    private static double maxOverMean(long[] requests, int[] weights, IntStream owners) {
        int[] owner = owners.limit(requests.length).toArray();
        long[] load = new long[weights.length];
        for (int key = 0; key < requests.length; key++) {
            load[owner[key]] += requests[key];
        }
        double perWeight =
                (double) Arrays.stream(requests).sum() / Arrays.stream(weights).sum();
        return IntStream.range(0, weights.length)
                .mapToDouble(node -> load[node] / (perWeight * weights[node]))
                .max()
                .orElseThrow();
    }

    private static Members nodes(int... weights) {
        List<Member> nodes = IntStream.range(0, weights.length)
                .mapToObj(node -> new Member("n" + node, weights[node], ""))
                .toList();
        return Members.of(0, nodes);
    }

    private static KeyCounts keys(long... requests) throws Exception {
        StringBuilder table = new StringBuilder("key,requests\n");
        for (int key = 0; key < requests.length; key++) {
            table.append("k" + key + "," + requests[key] + "\n");
        }
        return KeyCounts.read(KeyReader.open(
                new ByteArrayInputStream(table.toString().getBytes(StandardCharsets.UTF_8)), KeyFields.of(null)));
    }
}
