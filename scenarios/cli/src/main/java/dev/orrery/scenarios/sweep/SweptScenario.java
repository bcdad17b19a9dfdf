package dev.orrery.scenarios.sweep;

import dev.orrery.reports.document.Codec;
import dev.orrery.reports.page.HtmlTable;
import dev.orrery.reports.page.PageFrame;
import dev.orrery.reports.sharing.Redaction;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.time.Durations;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The scenario as the HTML report of a sweep shows it, without private values. A merge writes that report without the scenario's file.
 *
 * @param summary its system and duration, and its description
 * @param zones by zone, the servers and clients in it
 * @param yaml the start of its text
 */
record SweptScenario(String summary, Map<String, String> zones, String yaml) {
    static final Codec<SweptScenario> CODEC = Codec.object(keys -> new SweptScenario(
            keys.key("summary", SweptScenario::summary, Codec.TEXT),
            keys.key("zones", SweptScenario::zones, Codec.map(Codec.TEXT)),
            keys.key("yaml", SweptScenario::yaml, Codec.TEXT)));

    /** The number of lines that are kept, because a scenario can list thousands of requests. */
    private static final int MAX_LINES = 200;

    static SweptScenario of(Scenario scenario, Redaction redaction) {
        SystemSpec system = scenario.system();
        String summary = system.provider().name() + ", " + system.describeNodes() + ", "
                + Durations.format(scenario.duration()) + ". " + redaction.inText(scenario.description());
        List<String> lines = redaction.scenario().lines().toList();
        String yaml = String.join("\n", lines.subList(0, Math.min(MAX_LINES, lines.size())));
        return new SweptScenario(summary.strip(), zones(scenario), lines.size() > MAX_LINES ? yaml + "\n…" : yaml);
    }

    private static Map<String, String> zones(Scenario scenario) {
        Map<String, Set<String>> members = new TreeMap<>();
        BiConsumer<@Nullable String, String> add = (zone, member) -> {
            if (zone != null) {
                members.computeIfAbsent(zone, _ -> new LinkedHashSet<>()).add(member);
            }
        };
        scenario.system().nodes().forEach(server -> add.accept(server.zone(), server.name()));
        for (int client = 0; client < scenario.workload().load().clients(); client++) {
            add.accept(scenario.workload().zones().zoneOf(client), "clients");
        }
        Map<String, String> zones = new LinkedHashMap<>();
        members.forEach((zone, names) -> zones.put(zone, Counted.listed(List.copyOf(names))));
        return zones;
    }

    void write(PageFrame page) {
        page.section("scenario", "Scenario");
        page.paragraph(summary);
        new HtmlTable<>(zones.entrySet())
                .name("zone", Map.Entry::getKey)
                .text("servers and clients", Map.Entry::getValue)
                .writeIfAny(page.markup());
        page.markup()
                .open("details")
                .element("summary", "YAML")
                .element("pre", yaml)
                .close()
                .line();
    }
}
