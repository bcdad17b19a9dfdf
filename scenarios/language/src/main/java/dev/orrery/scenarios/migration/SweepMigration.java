package dev.orrery.scenarios.migration;

import java.util.List;

/** The conversion of a sweep's {@code part.json} and {@code summary.json} in format 1. */
final class SweepMigration {
    private SweepMigration() {}

    static void convert(StoredObject part) {
        part.fill("plan", "{\"overrides\": [], \"files\": {}}");
        part.fill("tally", """
                {"thresholds": {}, "coverage": {}, "exercise": {}, "faultWarnings": [], "brokenChecks": 0, "spreads": {},
                 "impact": {}, "arguments": [],
                 "requests": {"ok": 0, "late": 0, "failed": 0, "unknown": 0, "neverSent": 0, "inProgress": 0, "cancelled": 0}}""");
        for (StoredObject tally : part.all("tally")) {
            tally.all("thresholds").forEach(byKey -> tally.fields().put("thresholds", named(byKey)));
            tally.all("faultWarnings.warning").forEach(SweepMigration::addTopic);
            tally.fields().putIfAbsent("untested", untested(tally));
        }
    }

    /** Corrects the verdict of an interrupted sweep, which format 1 stored as a pass. */
    static void convertSummary(StoredObject summary) {
        if (summary.text("ending").equals("interrupted")) {
            summary.fields().replace("verdict", "pass", "inconclusive");
        }
    }

    /** A threshold's key was its name, which its limit followed from 0.5.0 on. */
    private static List<?> named(StoredObject byKey) {
        byKey.fields()
                .forEach((key, row) -> StoredObject.of(row)
                        .forEach(limit ->
                                limit.fields().put("name", key.toString().replace(" " + limit.text("limit"), ""))));
        return byKey.fields().values().stream().toList();
    }

    private static void addTopic(StoredObject warning) {
        ResultMigration.markMinor(warning);
        String ofFault = warning.text("key").matches("f[0-9]+") ? "step" : "fault";
        warning.fields().put("topic", warning.text("fault").isEmpty() ? "setting" : ofFault);
    }

    /** Before 0.5.0, only a test of services could be untested, and a warning counted those runs. */
    private static long untested(StoredObject tally) {
        return tally.all("faultWarnings").stream()
                .filter(row -> row.all("warning").stream()
                        .anyMatch(warning -> warning.text("key").equals("nemesis")))
                .mapToLong(row -> row.number("runs"))
                .sum();
    }
}
