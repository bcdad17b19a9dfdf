package dev.orrery.scenarios.study.trials;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class QuantileTest {
    private static final List<Integer> HUNDRED =
            IntStream.rangeClosed(1, 100).boxed().toList();

    @Test
    void quantileIsTheValueOfTheNearestRank() {
        assertEquals(50, Quantile.of(HUNDRED, 0.5));
        assertEquals(7, Quantile.of(HUNDRED, 0.07));
        assertEquals(100, Quantile.of(HUNDRED, 1));
    }

    @Test
    void quantileBetweenTwoRanksIsTheHigherValue() {
        assertEquals(3, Quantile.of(List.of(1, 2, 3), 0.99));
        assertEquals(2, Quantile.of(List.of(1, 2, 3), 0.5));
        assertEquals(9, Quantile.of(List.of(9), 0.01));
    }
}
