package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.library.Library;
import dev.orrery.scenarios.listing.Listing;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Tests the first screens that a new user sees: {@code orrery --help} and {@code orrery list}. */
final class OverviewTest {
    @Test
    void helpLeadsWithTheThreeUses() {
        String outline = orrery("--help").out().replaceAll("(?m)^  ([a-z]+)  .*", "$1");
        assertTrue(outline.contains("""

            Run fault scenarios written in YAML:
            new
            run
            sweep

            Reproduce a bug from its seed:
            replay
            shrink
            explain

            Report on load balance and latency:
            balance
            report

            Other commands:
            """), outline);
    }

    @Test
    void helpDescribesEveryCommandForUsersInOneLine() {
        List<String> forDevelopers = List.of("bench", "mutants");
        List<String> lines = orrery("--help").out().lines().toList();
        lines.forEach(line -> assertTrue(line.length() <= 80, line));
        CommandLineRun.commands().getSubcommands().forEach((name, command) -> {
            String line = "  %-12s%s"
                    .formatted(name, command.getCommandSpec().usageMessage().description()[0]);
            assertEquals(
                    forDevelopers.contains(name) ? 0 : 1,
                    lines.stream().filter(line::equals).count(),
                    line);
            assertTrue(orrery("help", name).out().startsWith("Usage: orrery " + name), name);
        });
    }

    @Test
    void listFitsOneScreenAndShowsEveryTopic() {
        String overview = orrery("list").out();
        assertTrue(overview.lines().count() <= 40, overview);
        overview.lines().forEach(line -> assertTrue(line.length() <= 80, line));
        for (Listing topic : Listing.values()) {
            assertTrue(overview.contains("\n  orrery list " + topic + " "), topic::toString);
        }
    }

    @Test
    void listSuggestsOnlyBundledScenarios() {
        List<String> names = orrery("list")
                .out()
                .lines()
                .filter(line -> line.startsWith("  ") && !line.startsWith("  orrery "))
                .map(line -> line.strip().split(" ", -1)[0])
                .toList();
        assertFalse(names.isEmpty());
        names.forEach(name -> assertTrue(
                Library.namesWithReal().contains(name) || Library.studies().contains(name), name));
    }

    @Test
    @Tag("slow")
    void campaignIsListedOnlyOnRequest() {
        String scenarios = orrery("list", "scenarios").out();
        assertFalse(scenarios.contains("campaign/"), scenarios);
        assertTrue(scenarios.endsWith(" campaign scenarios not shown; see: orrery list campaign\n"), scenarios);

        String found = orrery("list", "maekawa").out();
        assertFalse(found.contains("campaign/"), found);
        assertTrue(found.endsWith(" not shown; see: orrery list campaign maekawa\n"), found);
        assertTrue(orrery("list", "campaign", "maekawa").out().contains("\ncampaign/lock-maekawa "));

        String campaign = orrery("list", "campaign").out();
        Library.namesWithReal().stream()
                .filter(name -> name.startsWith("campaign/"))
                .forEach(name -> assertTrue(campaign.contains("\n" + name + " "), name));
    }

    @Test
    void searchThatFindsOnlyTheCampaignSaysHowToSeeIt() {
        assertEquals(
                "1 campaign scenario not shown; see: orrery list campaign lock-maekawa-grid\n",
                orrery("list", "lock-maekawa-grid").out());
    }

    @Test
    @Tag("slow")
    void jsonIncludesTheCampaign() {
        String all = orrery("list", "--json").out();
        assertEquals(
                Library.namesWithReal().size(),
                JsonMapper.shared().readTree(all).size());
        assertEquals(all, orrery("list", "scenarios", "--json").out());
        assertTrue(orrery("list", "maekawa", "--json").out().contains("campaign/lock-maekawa"));
    }
}
