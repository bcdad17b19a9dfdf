package dev.orrery.scenarios.explain;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.explain.CausalPast.Event;
import dev.orrery.scenarios.explain.SlowOperations.Waiting;
import dev.orrery.scenarios.result.FailureProbability;
import dev.orrery.scenarios.result.ResultJson;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.sim.trace.TraceStep;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The JSON form of an explanation. */
public final class ExplanationJson {
    private ExplanationJson() {}

    /**
     * Returns the explanation as a JSON document with a fixed order of keys.
     *
     * @param shrunk the shrinking that gave the explained run; null if the user named that run
     */
    public static String of(Explanation explanation, @Nullable Shrinking shrunk) {
        RunResult result = explanation.result();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("format", "orrery-explanation");
        json.put("v", 2);
        json.put("scenario", result.source().scenario());
        json.put("seed", result.source().seed().toString());
        json.put("check", explanation.signature().check());
        json.put("signature", explanation.signature().shape());
        json.put(
                "message",
                explanation.verdict() == null ? "" : explanation.verdict().message());
        json.put("cone", json(explanation.past()));
        SlowOperations slow = explanation.slow();
        json.put("waited", slow == null ? List.of() : waited(slow));
        Ablation ablation = explanation.ablation();
        json.put("faults", ablation == null ? List.of() : faults(ablation));
        json.put("pairs", ablation == null ? List.of() : pairs(ablation));
        FailureProbability probability = explanation.probability();
        json.put("likelihood", probability == null ? null : FailureProbability.CODEC.json(probability));
        json.put("runs", explanation.runs());
        json.put(
                "deliveries",
                ablation == null
                        ? List.of()
                        : ablation.deliveries().stream().map(Object::toString).toList());
        Timeline timeline = explanation.timeline();
        json.put(
                "steps",
                timeline == null
                        ? List.of()
                        : timeline.key().stream().map(ExplanationJson::json).toList());
        List<Suspect> suspects = timeline == null ? List.of() : timeline.suspects();
        json.put(
                "suspectSteps",
                suspects.stream().map(suspect -> suspect.step().number()).toList());
        SuspectLines compared = timeline == null ? null : timeline.lines();
        json.put("suspects", compared == null ? null : json(suspects, compared));
        Stall stall = timeline == null ? null : timeline.stall();
        json.put("stall", stall == null ? null : json(stall));
        json.put("shrunk", shrunk == null ? null : json(shrunk));
        json.put("skipped", explanation.skipped());
        json.put("log", explanation.log());
        return JsonText.line(json);
    }

    private static Map<String, Object> json(List<Suspect> suspects, SuspectLines compared) {
        List<Object> lines = new ArrayList<>();
        for (Suspect suspect : suspects) {
            SuspectLines.Line line = suspect.line();
            if (line != null) {
                lines.add(JsonText.object(
                        "step",
                        suspect.step().number(),
                        "file",
                        line.file(),
                        "line",
                        line.number(),
                        "method",
                        line.method(),
                        "failing",
                        line.failing(),
                        "passing",
                        line.passing()));
            }
        }
        return JsonText.object(
                "lines",
                lines,
                "failing",
                compared.failing(),
                "passing",
                compared.passing(),
                "problem",
                compared.problem());
    }

    private static Map<String, Object> json(Stall stall) {
        return JsonText.object(
                "node",
                stall.progress().node(),
                "step",
                stall.progress().number(),
                "repeats",
                stall.repeats(),
                "round",
                stall.round().stream().map(TraceStep::number).toList());
    }

    private static Map<String, Object> json(Shrinking shrunk) {
        return JsonText.object(
                "seed", shrunk.seed().toString(), "events", shrunk.events(), "atFixedPoint", shrunk.isMinimal());
    }

    private static List<Object> waited(SlowOperations slow) {
        List<Object> operations = new ArrayList<>();
        for (Waiting waiting : slow.operations()) {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put("operation", waiting.operation().index());
            json.put("client", waiting.operation().client());
            json.put("nanos", waiting.nanos());
            json.put(
                    "requests",
                    waiting.requests().stream()
                            .map(request -> JsonText.object(
                                    "t", request.at(), "to", request.server(), "result", request.result()))
                            .toList());
            operations.add(json);
        }
        return operations;
    }

    private static Map<String, Object> json(TraceStep step) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("step", step.number());
        json.put("t", step.at());
        json.put("node", step.node());
        json.put("trigger", step.trigger());
        json.put("changes", step.changes().stream().map(TraceStep.Change::text).toList());
        json.put("effects", step.effects().stream().map(TraceStep.Effect::text).toList());
        return json;
    }

    private static Map<String, Object> json(CausalPast past) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("influences", past.influences());
        json.put("events", past.events());
        json.put("from", past.from());
        json.put("nodes", past.nodes());
        json.put("messages", past.messages());
        json.put("landmarks", past.landmarks().stream().map(Event::toString).toList());
        json.put("landmarksLeftOut", past.leftOut());
        json.put("chain", past.chain().stream().map(Event::toString).toList());
        return json;
    }

    private static List<Object> faults(Ablation ablation) {
        return ablation.faults().stream()
                .<Object>map(single -> JsonText.object(
                        "id",
                        single.id(),
                        "necessary",
                        single.necessary(),
                        "without",
                        ResultJson.THRESHOLDS.json(single.without())))
                .toList();
    }

    private static List<Object> pairs(Ablation ablation) {
        List<Object> pairs = new ArrayList<>();
        ablation.pairs().forEach(pair -> pairs.add(List.of(pair.one(), pair.other())));
        return pairs;
    }
}
