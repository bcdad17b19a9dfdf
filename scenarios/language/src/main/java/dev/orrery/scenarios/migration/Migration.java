package dev.orrery.scenarios.migration;

import dev.orrery.scenarios.ReleaseDefaults;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.Problems;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.sim.system.SystemProvider;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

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

    /** The steps of reading a scenario, between which the migration converts it. */
    public interface Language {
        /** Returns the systems by name. */
        Map<String, SystemProvider> systems();

        /** Returns a tree with the keys that its profiles and its {@link ReleaseDefaults} supply. */
        YamlNode complete(YamlNode root);

        /** Reads a complete tree, and reports its problems to the user. Returns null after an error. */
        @Nullable
        Scenario read(YamlNode root);

        /** Reads a complete tree, and only collects its problems. Returns null after an error. */
        @Nullable
        Scenario tryToRead(YamlNode root, Problems problems);
    }

    /** Reads the tree of a scenario's text, with the meaning that it had in the release that stored it. Returns null after an error. */
    public static @Nullable Scenario read(YamlNode root, String text, Language language) {
        return DefaultsMigration.appliesTo(text)
                ? DefaultsMigration.read(root, language)
                : language.read(language.complete(root));
    }

    /** Returns a scenario's text with the comments that the migration needs if that version has stored it. */
    public static String mark(String text, String version) {
        String marked = ReleaseDefaults.mark(text, version);
        String comment = DefaultsMigration.comment(version);
        return DefaultsMigration.appliesTo(comment) ? marked + "\n" + comment : marked;
    }

    /** Returns the comments that the migration needs for another scenario that is stored inside a saved case. */
    public static String marksOf(String savedCase) {
        return ReleaseDefaults.in(savedCase).comment() + DefaultsMigration.commentOf(savedCase);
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
