package dev.orrery.scenarios.result;

import dev.orrery.scenarios.result.RunDetails.Overlap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The facts that releases before 0.5.0 stored only as text. These patterns describe old files, so they do not follow changes of the wording. */
final class EarlierResults {
    private static final Pattern OVERLAP = Pattern.compile("(.+?)(?: both| all)? called themselves (\\w+)(.*)");
    private static final Pattern COMMAND = Pattern.compile("orrery run (\\S+) --seed \\w+([^\\\\\"]*)");
    private static final Pattern WORD = Pattern.compile("'[^']*'|\\S+");

    private EarlierResults() {}

    static RunDetails details(List<CheckVerdict> checks, List<String> notices) {
        List<Overlap> overlaps = notices.stream()
                .map(OVERLAP::matcher)
                .filter(Matcher::matches)
                .map(notice -> new Overlap(notice.group(2), notice.group(1) + " overlapped" + notice.group(3), null))
                .toList();
        Map<String, String> notGuaranteed = new TreeMap<>();
        checks.stream()
                .filter(check -> check.message().startsWith("not guaranteed"))
                .forEach(
                        check -> notGuaranteed.put(check.name(), check.message().split(": ", 2)[0]));
        return new RunDetails(ImpactTable.NONE, overlaps, List.of(), notGuaranteed, null, List.of(), List.of());
    }

    static List<String> arguments(String reproduce) {
        List<String> words = new ArrayList<>();
        Matcher command = COMMAND.matcher(reproduce);
        Matcher word = WORD.matcher(command.matches() ? command.group(1) + command.group(2) : "");
        while (word.find()) {
            words.add(word.group().replace("'", ""));
        }
        return words;
    }
}
