package dev.orrery.scenarios.seeds;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ResultSizeTest {
    @ParameterizedTest
    @CsvSource({
        "9, false, false, false",
        "9, false, true, false",
        "9, true, true, false",
        "9, true, false, true",
        "10, false, false, true",
        "11, true, true, true"
    })
    void fewerSeedsReplaceAResultOnlyWithANewFailure(
            long seeds, boolean fails, boolean failedEarlier, boolean expected) {
        assertEquals(expected, new ResultSize(seeds, fails).replaces(new ResultSize(10, failedEarlier)));
    }
}
