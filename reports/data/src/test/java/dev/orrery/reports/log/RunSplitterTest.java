package dev.orrery.reports.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RunSplitterTest {
    @ParameterizedTest
    @CsvSource({
        "1, 60 60, 1",
        "3, 60 60 60 60, 1",
        "50, 300 300 300 300, 1",
        "2, 15 40 22 18 3, 1",
        "3, 60 60 86400 60 60, 2",
        "9, 40, 2",
        "9, 86400 86400 86400 86400, 5"
    })
    void onlyPausesThatAreNotThinkTimeSplit(int burst, String secondsBetweenBursts, int runs) {
        RunSplitter splitter = new RunSplitter();
        long at = 0;
        for (String pause : ("0 " + secondsBetweenBursts).split(" ", -1)) {
            at += Long.parseLong(pause) * 1_000_000_000;
            for (int i = 0; i < burst; i++) {
                splitter.add(at + i, 1000, /* isOk= */ true);
            }
        }

        assertEquals(runs, splitter.runs().size());
    }
}
