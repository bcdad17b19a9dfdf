package dev.orrery.scenarios.diff;

import dev.orrery.reports.document.Codec;
import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.diff.ComparedRun.Latency;
import dev.orrery.scenarios.diff.RunDifference.EventDifference;
import dev.orrery.scenarios.diff.RunDifference.Pair;
import dev.orrery.scenarios.result.Measured;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The JSON form of the differences between two runs. */
public final class DifferenceJson {

    private static final Codec<Measured> NANOS = Codec.NUMBER.as(Measured::nanos, nanos -> new Measured(nanos, false));
    private static final Codec<Latency> LATENCY = Codec.object(
            keys -> new Latency(keys.key("p50", Latency::p50, NANOS), keys.key("p99", Latency::p99, NANOS)));

    private DifferenceJson() {}

    /** Returns the differences as a JSON document. */
    public static String of(RunDifference difference, List<String> notes) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("format", "orrery-difference");
        json.put("v", 2);
        json.put("same", difference.same());
        json.put("otherTimes", difference.later());
        json.put("otherContents", difference.changed());
        json.put("onlyA", difference.onlyFirst());
        json.put("onlyB", difference.onlySecond());
        EventDifference first = difference.first();
        json.put("first", first == null ? null : json(first));
        EventDifference message = difference.firstMessage();
        json.put("firstMessage", message == null ? null : json(message));
        Map<String, Object> nodes = new LinkedHashMap<>();
        difference.byNode().forEach((node, event) -> nodes.put(node, json(event)));
        json.put("nodes", nodes);
        json.put("checks", json(difference.checks(), text -> text));
        json.put("faults", json(difference.faults(), text -> text));
        json.put("latency", json(difference.latency(), LATENCY::json));
        json.put("notes", notes);
        return JsonText.line(json);
    }

    private static Map<String, Object> json(EventDifference event) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("a", json(event.first()));
        json.put("b", json(event.second()));
        return json;
    }

    private static @Nullable Map<String, Object> json(@Nullable ComparedEvent event) {
        if (event == null) {
            return null;
        }
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("t", event.at());
        json.put("what", event.identity());
        json.put("content", event.content());
        json.put("step", event.step());
        return json;
    }

    private static <T> List<Object> json(List<Pair<T>> pairs, Function<T, Object> form) {
        List<Object> all = new ArrayList<>();
        for (Pair<T> pair : pairs) {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put("name", pair.name());
            json.put("a", pair.first() == null ? null : form.apply(pair.first()));
            json.put("b", pair.second() == null ? null : form.apply(pair.second()));
            all.add(json);
        }
        return all;
    }
}
