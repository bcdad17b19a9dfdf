package dev.orrery.scenarios.migration;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Threshold;
import dev.orrery.sim.latency.LatencyPart;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The conversion of a {@code result.json} in format 1. What a release did not measure stays empty. */
final class ResultMigration {
    private static final Pattern OVERLAP = Pattern.compile("(.+?)(?: both| all)? called themselves (\\w+)(.*)");
    private static final Pattern COMMAND = Pattern.compile("orrery run (\\S+) --seed \\w+([^\\\\\"]*)");
    private static final Pattern WORD = Pattern.compile("'[^']*'|\\S+");
    private static final Map<String, LatencyPart> PARTS = Map.of(
            "clientQueue", LatencyPart.CLIENT_QUEUE,
            "cpuQueue", LatencyPart.CPU_QUEUE,
            "cpuService", LatencyPart.CPU_SERVICE,
            "leaderOrLock", LatencyPart.LEADER_OR_LOCK);

    private final StoredObject result;
    private final List<Object> notices;

    private ResultMigration(StoredObject result) {
        this.result = result;
        notices = new ArrayList<>(result.list("notices"));
    }

    static void convert(StoredObject result) {
        new ResultMigration(result).convert();
    }

    private void convert() {
        boolean hasWaits = result.all("impact").stream().anyMatch(impact -> impact.has("slowFrom"));
        addEmptyFields();
        splitSentences();
        if (!result.has("requests")) {
            countSentRequests();
        }
        if (!hasWaits) {
            noteOutages();
        }
        result.all("latencyBreakdown").forEach(ResultMigration::addCauses);
        result.fields().computeIfAbsent("lowerBounds", missing -> lowerBounds());
        result.fields().put("notices", notices);
    }

    private void addEmptyFields() {
        result.fill("""
                {"overrides": [], "outages": [], "partialOutages": [], "zones": [], "switchedOff": [], "unrecovered": [],
                 "settingWarnings": [], "faultWarnings": [], "withoutEffect": [],
                 "attempts": {"operations": 0, "retries": 0, "most": 0, "window": 1, "first": [], "retried": []},
                 "capacity": {"remark": "", "servers": [], "hotKeys": []},
                 "impact": {"operation": "all", "periods": [], "atLeastFrom": {}}}""");
        result.fill("system", "{\"zones\": {}, \"roundTrips\": {}}");
        result.fill("capacity", "{\"latencyRemarks\": []}");
        result.fill("impact", "{\"openOutages\": [], \"slowFrom\": 0, \"facts\": []}");
        result.fill("impact.periods", "{\"during\": [], \"zoneOutages\": {}, \"successions\": {}}");
        result.all("plan").forEach(step -> step.fields().putIfAbsent("label", step.text("kind")));
        for (String outages : List.of("outages", "partialOutages", "zones.outages")) {
            result.fill(outages, "{\"end\": \"\", \"operations\": []}");
        }
    }

    /** Gives a field to each value that was only a part of a string. */
    private void splitSentences() {
        result.fields().putIfAbsent("overlaps", overlaps());
        notices.removeIf(notice -> OVERLAP.matcher(String.valueOf(notice)).matches());
        result.fields().putIfAbsent("notGuaranteed", notGuaranteed());
        result.fields().putIfAbsent("arguments", arguments());
        result.all("balance.changes").forEach(change -> change.suffixToFlag("name", " (incomplete)", "incomplete"));
        for (String warnings : List.of("settingWarnings", "faultWarnings", "withoutEffect")) {
            result.all(warnings).forEach(ResultMigration::markMinor);
        }
        if (result.all("checks").stream()
                .anyMatch(
                        check -> check.has("notExercised") && check.text("name").equals(result.text("expect")))) {
            result.fields().put("words", result.text("words").replace(", but passed", ", but was not exercised"));
        }
    }

    static void markMinor(StoredObject warning) {
        warning.suffixToFlag("reason", " (no threshold depends on this)", "minor");
    }

    private List<Map<String, String>> overlaps() {
        return notices.stream()
                .map(notice -> OVERLAP.matcher(String.valueOf(notice)))
                .filter(Matcher::matches)
                .map(notice -> Map.of(
                        "role", notice.group(2), "description", notice.group(1) + " overlapped" + notice.group(3)))
                .toList();
    }

    private Map<String, String> notGuaranteed() {
        Map<String, String> reasons = new TreeMap<>();
        result.all("checks").stream()
                .filter(check -> check.text("message").startsWith("not guaranteed"))
                .forEach(check ->
                        reasons.put(check.text("name"), check.text("message").split(": ", 2)[0]));
        return reasons;
    }

    private List<String> arguments() {
        Matcher command = COMMAND.matcher(result.text("reproduce"));
        return WORD.matcher(command.matches() ? command.group(1) + command.group(2) : "")
                .results()
                .map(word -> word.group().replace("'", ""))
                .toList();
    }

    /** Before 0.4.0, a result had only the operations that were sent. */
    private void countSentRequests() {
        addRequests(result);
        result.all("zones").forEach(ResultMigration::addRequests);
        if (!result.all("latency").isEmpty()) {
            notices.add("this run counted only the requests that were sent, and timed only the successful requests");
        }
    }

    private static void addRequests(StoredObject clients) {
        for (StoredObject sent : clients.all("operations")) {
            clients.fields()
                    .put(
                            "requests",
                            JsonText.object(
                                    "ok", sent.number("ok"),
                                    "failed", sent.number("fail"),
                                    "unknown", sent.number("info"),
                                    "inProgress", sent.number("open"),
                                    "latency",
                                            clients.all("latency").stream()
                                                    .map(StoredObject::fields)
                                                    .toList()));
        }
        clients.fill(
                "requests",
                "{\"from\": 0, \"late\": 0, \"neverSent\": 0, \"cancelled\": 0, \"window\": 0, \"windows\": []}");
    }

    /** Before 0.7.0, a result explained its outages by reasons and recovery times, which the report has no column for. */
    private void noteOutages() {
        result.all("outages").forEach(outage -> noteOutage("unavailable", outage));
        for (StoredObject zone : result.all("zones")) {
            zone.all("outages").forEach(outage -> noteOutage("zone " + zone.text("zone") + " was unavailable", outage));
        }
        result.all("partialOutages").forEach(outage -> noteOutage(outage.text("scope") + " did not succeed", outage));
        for (StoredObject period : result.all("impact.periods")) {
            period.all("recoveredAfter").stream()
                    .filter(time -> time.number("nanos") > 0)
                    .forEach(time -> notices.add(period.text("label") + " at " + Durations.brief(period.number("from"))
                            + ": recovered after "
                            + (Boolean.TRUE.equals(time.fields().get("atLeast")) ? "at least " : "")
                            + Durations.brief(time.number("nanos"))));
        }
    }

    private void noteOutage(String what, StoredObject outage) {
        notices.add(what + " from " + Durations.brief(outage.number("from")) + " to "
                + Durations.brief(outage.number("to"))
                + (outage.text("reason").isEmpty() ? "" : ": " + outage.text("reason"))
                + (outage.text("end").isEmpty() ? "" : ". It ended " + outage.text("end")));
    }

    private static void addCauses(StoredObject breakdown) {
        Map<Object, Long> causes = new LinkedHashMap<>();
        for (StoredObject parts : breakdown.all("parts")) {
            for (Object name : parts.fields().keySet()) {
                LatencyPart part = PARTS.get(name.toString());
                causes.put(part == null ? name : part.label(), parts.number(name.toString()));
            }
        }
        breakdown.fields().putIfAbsent("causes", causes);
    }

    /** Before 0.6.0, a result recorded lower bounds only for latencies, by their operation. */
    private List<String> lowerBounds() {
        return result.all("thresholds").stream()
                .filter(threshold -> !threshold.text("verdict").equals("inconclusive"))
                .filter(threshold -> isCutShort(threshold.text("name"), threshold.text("value")))
                .map(threshold -> threshold.text("name"))
                .toList();
    }

    private boolean isCutShort(String metric, String value) {
        if (Metric.kindOf(metric).filter(MetricKind::isLatency).isEmpty()) {
            return false;
        }
        String f = Metric.operationIn(metric);
        String operation = f.equals(Threshold.ALL_OPERATIONS) ? "all" : f;
        return result.all("impact.atLeastFrom").stream()
                .anyMatch(from -> from.has(operation)
                        && MetricKind.Unit.of(value).parse(value).longValue() >= from.number(operation));
    }
}
