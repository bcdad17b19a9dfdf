package dev.orrery.scenarios.migration;

import dev.orrery.scenarios.ReleaseDefaults;
import dev.orrery.scenarios.language.YamlNode;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The entry to the conversions, with one method for each kind of stored data. Current data passes unchanged. */
public final class Migration {
    private static final Pattern INVOCATION = Pattern.compile("(\\S+ \\S+) asks for (.*?)(?:, null)?");
    private static final Pattern VIOLATED = Pattern.compile("(?<=^\"prop\":\")[a-z-]+(?=\")");

    private Migration() {}

    /** Returns the current name of a check in a stored case, history or trace. */
    public static String check(String name) {
        return StoredNames.check(name);
    }

    /** Returns the fields of a violation in a trace, as JSON, with the current name of its check. */
    public static String violation(String fields) {
        return VIOLATED.matcher(fields).replaceFirst(name -> check(name.group()));
    }

    /** Returns a JSON document in the current format. */
    public static Map<?, ?> document(Map<?, ?> stored) {
        if (!Long.valueOf(1).equals(stored.get("v"))) {
            return stored;
        }
        StoredObject json = new StoredObject(StoredNames.renamed(stored));
        switch (json.text("format")) {
            case "orrery-result" -> ResultMigration.convert(json);
            case "orrery-sweep-part" -> SweepMigration.convert(json);
            case "orrery-sweep" -> SweepMigration.convertSummary(json);
            default -> {}
        }
        return json.fields();
    }

    /** Returns a scenario with the current names of checks, and with a key for each of its release's defaults that a key can express. */
    public static YamlNode scenario(YamlNode root, ReleaseDefaults defaults) {
        return root instanceof YamlNode.Mapping scenario ? ScenarioMigration.convert(scenario, defaults) : root;
    }

    /** Returns one of a saved case's last events in the current words. */
    public static String event(String line) {
        Matcher invocation = INVOCATION.matcher(line);
        return invocation.matches()
                ? invocation.group(1) + " invokes " + invocation.group(2)
                : line.replaceFirst("^(\\S+ \\S+) is told of its ", "$1 completes its ")
                        .replaceFirst("^(\\S+ \\S+) does not know of its ", "$1 does not know the result of its ");
    }
}
