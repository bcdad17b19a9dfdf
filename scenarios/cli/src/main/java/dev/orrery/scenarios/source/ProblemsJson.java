package dev.orrery.scenarios.source;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.language.Problem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The JSON form of the errors and warnings in scenarios. */
public final class ProblemsJson {
    private ProblemsJson() {}

    /** Returns a list with an object for each problem. */
    public static String of(List<Problem> problems) {
        return JsonText.of(problems.stream().map(ProblemsJson::json).toList());
    }

    private static Map<String, Object> json(Problem problem) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("file", problem.file());
        object.put("line", problem.line());
        object.put("column", problem.column());
        object.put("code", problem.code().id());
        object.put("message", problem.message());
        object.put("suggestion", problem.suggestion());
        return object;
    }
}
