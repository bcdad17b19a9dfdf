package dev.orrery.scenarios.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.orrery.scenarios.golden.GoldenFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Tests that the commands in the README give the documented output, in their order, on a fresh copy of
 * the sources with the program's jar. The acceptance tests do the same with the other pages, which take longer.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the page's commands are for a POSIX shell")
@Tag(GoldenFile.TAG)
@Tag("slow")
public final class ReadmeIT {

    /** A command and its page. */
    private record Place(String page, int index, ReadmeCommands.Command command) {
        @Override
        public String toString() {
            return page + ":" + command.line() + ": " + command.text();
        }
    }

    @TestFactory
    Stream<DynamicTest> everyCommandDoesWhatThePageSays() throws IOException {
        // For so few commands, neither a class archive nor the optimizing compiler pays off.
        return commands(
                List.of("README.md"),
                freshCopy(),
                Map.of("XDG_CACHE_HOME", ProjectFiles.jar().toString(), "_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1"));
    }

    /** Returns the pages of the manual that show commands. */
    public static List<String> manual() throws IOException {
        List<String> pages = new ArrayList<>(List.of("algorithms/README.md"));
        for (Path page : ManualSizeTest.pages()) {
            if (!ReadmeCommands.of(Files.readAllLines(page)).isEmpty()) {
                pages.add("docs/" + page.getFileName());
            }
        }
        return pages;
    }

    /** Returns a test for each command of some pages. */
    public static Stream<DynamicTest> commands(List<String> pages) throws IOException {
        Path copy = freshCopy();
        return commands(
                pages,
                copy,
                Map.of("XDG_CACHE_HOME", copy.resolveSibling("cache").toString()));
    }

    private static Path freshCopy() throws IOException {
        Path work = ProjectFiles.target().resolve("readme-it");
        ProjectFiles.delete(work);
        Path copy = ProjectFiles.copySources(work.resolve("orrery"));
        ProjectFiles.copyJar(copy);
        return copy;
    }

    /** Returns a test for each command of some pages, to be run in a directory with additional environment variables. */
    public static Stream<DynamicTest> commands(List<String> pages, Path folder, Map<String, String> variables)
            throws IOException {
        List<Place> commands = new ArrayList<>();
        for (String page : pages) {
            List<ReadmeCommands.Command> ofPage =
                    ReadmeCommands.of(Files.readAllLines(ProjectFiles.root().resolve(page)));
            assertFalse(ofPage.isEmpty(), page + " shows no command");
            for (int i = 0; i < ofPage.size(); i++) {
                commands.add(new Place(page, i, ofPage.get(i)));
            }
        }
        return commands.stream()
                .map(place -> DynamicTest.dynamicTest(place.toString(), () -> check(place, folder, variables)));
    }

    private static void check(Place place, Path folder, Map<String, String> variables)
            throws IOException, InterruptedException {
        ReadmeCommands.Command command = place.command();
        Map<String, String> environment = new HashMap<>(Map.of(
                "PATH",
                folder.resolve("scenarios")
                        + File.pathSeparator
                        + ProjectFiles.java().getParent()
                        + File.pathSeparator
                        + System.getenv("PATH"),
                "LC_ALL",
                "C.UTF-8",
                "JAVA_HOME",
                System.getProperty("java.home")));
        environment.putAll(variables);
        Program.Outcome outcome = new Program(List.of("sh", "-c", command.text()), folder, environment).run();
        String where = place + "\n";
        assertEquals(command.exitCode(), outcome.exitCode(), () -> where + outcome);
        if (!GoldenFile.isRewriting()) {
            assertEquals(List.of(), command.differences(outcome.out()), () -> where + outcome);
        } else if (!command.differences(outcome.out()).isEmpty()) {
            rewrite(place, outcome.out());
        }
    }

    /** Updates the output of a command in its page, in which earlier updates may have moved it. */
    private static void rewrite(Place place, String printed) throws IOException {
        Path file = ProjectFiles.root().resolve(place.page());
        List<String> lines = new ArrayList<>(Files.readAllLines(file));
        ReadmeCommands.Command command = ReadmeCommands.of(lines).get(place.index());
        int first = command.line();
        lines.subList(first, first + command.output().size()).clear();
        lines.addAll(first, command.updated(printed));
        Files.write(file, lines);
    }
}
