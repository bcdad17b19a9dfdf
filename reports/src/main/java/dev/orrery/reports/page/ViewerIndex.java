package dev.orrery.reports.page;

import dev.orrery.reports.document.JsonReader;
import dev.orrery.reports.trace.Json;
import dev.orrery.reports.trace.PackedTrace;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.ExecutedPlan.Step;
import dev.orrery.scenarios.result.FaultFamily;
import dev.orrery.scenarios.result.Lane;
import dev.orrery.scenarios.result.RoleRank;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.exhibit.Ring;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Data that the viewer needs before it unpacks events: nodes, faults, violations, and where each block begins. */
final class ViewerIndex {
    private ViewerIndex() {}

    static String of(SavedRun run, PackedTrace trace) {
        RunResult result = run.result();
        Map<String, @Nullable Object> index = new LinkedHashMap<>();
        index.put("nodes", result.system().nodes());
        index.put("clients", result.system().clients());
        index.put("actors", Lane.actors(result));
        if (List.of("script", "wasm").contains(result.system().name())) {
            index.put("isMaelstrom", true);
        }
        index.put("ranks", ranks(result));
        index.put(
                "roles",
                result.reports().roles().stream()
                        .map(role -> List.of(role.at(), role.node(), role.role()))
                        .toList());
        index.put(
                "faults", result.plan().steps().stream().map(ViewerIndex::fault).toList());
        index.put("violations", violations(run, trace));
        if (result.ring() != null) {
            index.put("ring", ring(result.ring()));
        }
        index.put("messages", trace.messages());
        index.put("last", trace.last());
        index.put("steps", result.extent().events());
        index.put("end", result.extent().virtualNanos());
        index.put(
                "blocks",
                trace.blocks().stream()
                        .map(block -> List.of(block.first(), block.start(), block.last()))
                        .toList());
        return Json.of(index);
    }

    /** Returns the ring as JSON values. A part is the position of its end, followed by the indices of its owners. */
    private static Map<String, Object> ring(Ring ring) {
        List<String> owners = ring.versions().stream()
                .flatMap(version -> version.parts().stream())
                .flatMap(part -> part.owners().stream())
                .distinct()
                .toList();
        List<Object> versions = new ArrayList<>();
        for (Ring.Version version : ring.versions()) {
            List<Object> parts = new ArrayList<>();
            for (Ring.Part part : version.parts()) {
                List<Object> row = new ArrayList<>(List.of(part.end()));
                part.owners().forEach(owner -> row.add(owners.indexOf(owner)));
                parts.add(row);
            }
            versions.add(List.of(version.number(), parts));
        }
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("state", ring.state());
        values.put("size", ring.size());
        values.put("owners", owners);
        values.put("versions", versions);
        values.put("keys", ring.keys());
        return values;
    }

    /** Returns the rank of each role, which decides how the viewer draws it. */
    private static Map<String, String> ranks(RunResult result) {
        Map<String, String> ranks = new LinkedHashMap<>(Map.of("", "unknown"));
        ranks.put("down", name(RoleRank.DOWN));
        result.reports().roles().forEach(role -> ranks.put(role.role(), name(RoleRank.of(role.role()))));
        return ranks;
    }

    private static Map<String, @Nullable Object> fault(Step fault) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        values.put("id", fault.id());
        values.put("at", fault.at());
        values.put("until", fault.until());
        values.put("kind", fault.kind());
        values.put("family", name(FaultFamily.of(fault.kind())));
        values.put("nodes", fault.nodes());
        values.put("what", fault.what());
        return values;
    }

    /** Returns the violations in the trace, then those that checks found after the run. */
    private static List<Map<String, @Nullable Object>> violations(SavedRun run, PackedTrace trace) {
        List<Map<String, @Nullable Object>> violations = new ArrayList<>();
        List<Object> seen = new ArrayList<>();
        // A test's commands are judged after the run, so the trace has their violations at its end.
        for (PackedTrace.Violation violation :
                run.result().system().isTestedByCommands() ? List.<PackedTrace.Violation>of() : trace.violations()) {
            if (JsonReader.read("{" + violation.what() + "}") instanceof Map<?, ?> what) {
                String property = String.valueOf(what.get("prop"));
                // A check of the history runs last, so its event is at the end of the trace instead of in the step that
                // it blames.
                if (run.result().checks().stream()
                        .noneMatch(check -> check.name().equals(property)
                                && !check.operations().isEmpty()
                                && at(run, check) < violation.at())) {
                    seen.add(property);
                    violations.add(violation(
                            property, String.valueOf(what.get("msg")), violation.at(), violation.event(), null));
                }
            }
        }
        for (CheckVerdict check : run.result().checks()) {
            if (check.verdict() == Verdict.FAIL && !seen.contains(check.name())) {
                violations.add(violation(check.name(), check.message(), at(run, check), null, check.step()));
            }
        }
        return violations;
    }

    private static Map<String, @Nullable Object> violation(
            String property, String message, long at, @Nullable Long event, @Nullable Long step) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        values.put("property", property);
        values.put("message", message);
        values.put("at", at);
        values.put("event", event);
        values.put("step", step);
        return values;
    }

    /** Returns the time of a violation: when it was detected, or when the first operation involved completed, or the end of the run. */
    private static long at(SavedRun run, CheckVerdict check) {
        Long at = check.at();
        if (at != null) {
            return at;
        }
        return check.operations().stream()
                .limit(1)
                .filter(index -> index >= 0 && index < run.history().size())
                .mapToLong(index -> run.history().get(index).completedAt())
                .filter(completed -> completed != Operation.NEVER)
                .findFirst()
                .orElse(run.result().extent().virtualNanos());
    }

    private static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
