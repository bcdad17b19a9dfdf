package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.project.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Tests the help in its other forms: on a narrow terminal, as a man page, and as completion. */
final class HelpTest {
    private static final int NARROW = 50;

    private final Map<String, CommandLine> commands = Orrery.withAllCommands().getSubcommands();

    @TempDir
    private Path folder = Path.of("");

    @Test
    void narrowHelpFitsAndHasAllTextOfTheWideOne() {
        commands.forEach((name, command) -> {
            String narrow = narrow(name, "--help").out();
            assertFits(narrow);
            String first = command.getCommandSpec().usageMessage().description()[0];
            assertEquals(afterUsage(orrery(name, "--help").out(), first), afterUsage(narrow, first), name);
        });
    }

    @Test
    void listsExplanationsAndErrorsFitANarrowTerminal() throws IOException {
        Path invalid = Files.writeString(folder.resolve("invalid.yaml"), "name: x\n");
        assertFits(narrow("--help").out());
        assertFits(narrow("list", "systems", "-v").out());
        assertFits(narrow("explain", "S014").out());
        assertFits(narrow("validate", invalid.toString()).out());
        assertFits(narrow("run", "raft-leader-isolate").err());
    }

    @Test
    void helpFindsPartsOfCommandsAndOffersSimilarOnes() {
        assertEquals(orrery("sweep", "merge", "--help"), orrery("help", "sweep", "merge"));
        assertTrue(orrery("help", "rn").err().startsWith("error: unknown command 'rn', did you mean 'run'?"));
    }

    @Test
    void scenarioFileIsOfferedForItsNameWithoutTheEnding() throws IOException {
        Path file = Files.createFile(folder.resolve("x.yaml"));
        for (String command : List.of("run", "sweep", "validate", "explain")) {
            String error = orrery(command, folder.resolve("x").toString()).err();
            assertTrue(error.contains("did you mean '" + file + "'?"), error);
        }
    }

    @Test
    void everyCommandCallsThePlaceOfItsOutputOut() {
        commands.forEach((name, command) -> {
            for (OptionSpec option : command.getCommandSpec().options()) {
                assertTrue(!Set.of("--output", "--dir").contains(option.longestName()), name);
            }
        });
        assertEquals(0, orrery("new", "mine", "--out", folder.toString()).exitCode());
        assertTrue(Files.exists(folder.resolve("mine.yaml")));
    }

    @Test
    void manPageAndFishKnowEveryOption() {
        String man = orrery("help", "--man").out();
        String fish = orrery("completion", "fish").out();
        assertFalse(
                man.lines().anyMatch(line -> line.matches("'.*|\\.(?!TH|SH|TP|IP|PP|nh|ad).*")), "no stray request");
        commands.forEach((name, command) -> {
            String section = man.split("\\.SH \"ORRERY " + name.toUpperCase(Locale.ROOT) + "\"|\\z", -1)[1]
                    .split("\\.SH ", -1)[0];
            for (OptionSpec option : command.getCommandSpec().options()) {
                String word = option.longestName();
                if (!option.hidden()) {
                    assertTrue(section.contains(word.replace("-", "\\-")), name + " " + word);
                    assertTrue(
                            fish.lines()
                                    .anyMatch(line -> line.contains("_from " + name)
                                            && line.contains(" -l " + word.substring(2) + " ")),
                            name + " " + word);
                }
            }
        });
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs bash")
    void bashCompletesCommandsOptionsAndScenarios() throws Exception {
        Files.writeString(folder.resolve("script"), orrery("completion", "bash").out());
        String typing = """
                source ./script
                for COMP_LINE in 'orrery swe' 'orrery run --sche' 'orrery run raft-leader-isol'; do
                    COMP_WORDS=($COMP_LINE)
                    COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
                    _complete_orrery
                    echo "${COMPREPLY[*]}"
                done
                """;
        Program.Outcome outcome = new Program(List.of(Program.require("bash"), "-c", typing), folder, Map.of()).run();
        assertEquals("sweep\n--scheduler\nraft-leader-isolated\n", outcome.out(), outcome::toString);
    }

    /** Asserts that only commands to copy, and single words, are wider than the terminal. */
    private static void assertFits(String text) {
        assertFalse(text.isEmpty());
        assertEquals(
                List.of(),
                text.lines()
                        .filter(line -> line.length() > NARROW)
                        .filter(line -> !line.matches(" +orrery .*| *(--> )?\\S+"))
                        .toList());
    }

    /** Returns a help from its first description on, without white space. */
    private static String afterUsage(String help, String description) {
        String dense = help.replaceAll("\\s", "");
        return dense.substring(dense.indexOf(description.replaceAll("\\s", "")));
    }

    private static Outcome narrow(String... words) {
        System.setProperty("orrery.columns", Integer.toString(NARROW));
        try {
            return orrery(words);
        } finally {
            System.clearProperty("orrery.columns");
        }
    }
}
