package dev.orrery.scenarios.source;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.UnknownWord;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.library.Library;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The text of a new scenario, which is a renamed copy of a bundled scenario. */
public final class ScenarioTemplate {

    /** The template for those who choose none. */
    public static final String USUAL = "raft-leader-isolated";

    private static final String CAPACITY = """

            # Handling a message takes CPU time, so load affects latency. To measure this cluster's capacity, run
            # `orrery run capacity --set options.scenario=NAME.yaml`.
            cpu: {cores: 1, service-time: 50us}
            """;

    private static final Pattern NAME_LINE = Pattern.compile("^name: .*$", Pattern.MULTILINE);

    private static final String HEAD = """
            # Run it:         orrery run NAME.yaml
            # Look up a key:  orrery explain workload.rate
            # Editor support: run `orrery schema > orrery-scenario.schema.json`, and start this file with
            #                 # yaml-language-server: $schema=orrery-scenario.schema.json
            """;

    private ScenarioTemplate() {}

    /**
     * Returns the text of the new scenario.
     *
     * @throws UsageException if it would be invalid
     */
    public static String render(String name, @Nullable String template) {
        String copied = template == null ? USUAL : template;
        if (!Library.has(copied)) {
            throw new UsageException(UnknownWord.message("unknown bundled scenario", copied, Library.namesWithReal()));
        }
        String body = Library.text(copied).replaceFirst("^# yaml-language-server: .*\\R", "");
        String named = NAME_LINE.matcher(body).replaceFirst(Matcher.quoteReplacement("name: " + name));
        String text = (HEAD + named + (template == null ? CAPACITY : "")).replace("NAME.yaml", name + ".yaml");
        Scenario scenario = ScenarioReader.read(name + ".yaml", text).scenario();
        // The rest is a copy of the template, which is valid.
        if (scenario == null || !scenario.name().equals(name)) {
            String near = name.toLowerCase(Locale.ROOT)
                    .replaceFirst("\\.ya?ml$", "")
                    .replaceAll("[^a-z0-9]+", "-")
                    .replaceAll("^[^a-z]+|-$", "");
            throw new UsageException(
                    "'" + name + "' is not a valid scenario name: use lower-case letters, digits and hyphens, without"
                            + " .yaml"
                            + (near.isEmpty() ? "" : ", such as " + near));
        }
        return text;
    }
}
