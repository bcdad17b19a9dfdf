package dev.orrery.scenarios.run.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.result.NodeReports.StateChange;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateSeriesTest {
    @ParameterizedTest
    @CsvSource({"1, 1", "1024, 1024", "1025, 513", "1026, 514", "1027, 514"})
    void downsamplingKeepsTheLatestChangeOnce(int count, int kept) {
        StateSeries series = new StateSeries("n1", "term");
        for (int change = 1; change <= count; change++) {
            series.add(change, change);
        }
        List<StateChange> changes = new ArrayList<>();
        series.appendTo(changes);

        assertEquals(kept, changes.size());
        assertEquals(kept < count, series.isThinned());
        assertEquals(new StateChange(count, "n1", "term", count), changes.get(kept - 1));
    }
}
