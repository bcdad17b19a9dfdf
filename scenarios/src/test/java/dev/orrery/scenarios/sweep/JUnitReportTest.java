package dev.orrery.scenarios.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.result.Verdict;
import org.junit.jupiter.api.Test;

/** The JUnit report agrees with the exit code of the sweep. */
final class JUnitReportTest {
    private static String xml(Part part) {
        return JUnitReport.of(new Summary(part), 1, seed -> "orrery run s.yaml --seed " + seed.brief());
    }

    @Test
    void expectedFailureThatNeverOccursIsATestFailure() throws FolderException {
        Part part = Sweeps.sweep(Sweeps.CAREFUL + "expect: no-page-lost\n", "3", 1);
        assertEquals(Verdict.FAIL, new Summary(part).verdict());
        String xml = xml(part);
        assertTrue(xml.contains(" tests=\"1\" failures=\"1\" errors=\"0\" "), xml);
        String message = "no-page-lost was expected to fail, but passed in all runs";
        assertTrue(xml.contains("message=\"" + message + "\">" + message + "</failure>"), xml);
    }

    @Test
    void sweepWithoutRunsIsATestError() {
        String xml = xml(Part.begin(Sweeps.plan(Sweeps.subject(Sweeps.CAREFUL), "3")));
        assertTrue(xml.contains(" tests=\"1\" failures=\"0\" errors=\"1\" "), xml);
    }

    @Test
    void passingSweepIsAPassingTest() throws FolderException {
        String xml = xml(Sweeps.sweep(Sweeps.CAREFUL + "network: {latency: 30ms}", "3", 1));
        assertTrue(xml.contains(" tests=\"1\" failures=\"0\" errors=\"0\" "), xml);
        // Two clients cannot send 50 requests per second at this latency.
        assertTrue(xml.contains("name=\"sweep\" time=\"1.000\">\n    <system-out>warning: "), xml);
        assertTrue(xml.contains("workload.clients"), xml);
    }
}
