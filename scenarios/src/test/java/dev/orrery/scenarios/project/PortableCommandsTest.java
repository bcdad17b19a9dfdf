package dev.orrery.scenarios.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the documented commands mean the same in bash, zsh, cmd and PowerShell. */
final class PortableCommandsTest {
    private static final Pattern COMMAND = Pattern.compile("(?m)(?:^(?:\\$ |  )?|`)((?:orrery|mvn) [^`\n]*)");
    private static final Pattern WORD = Pattern.compile("(\"[^\"]*\"|[^ \"])+");

    @Test
    void documentedCommandsArePortable() throws IOException {
        List<Path> pages = new ArrayList<>(List.of(ProjectFiles.root().resolve("README.md")));
        for (String directory : List.of("docs", "examples")) {
            try (Stream<Path> files = Files.walk(ProjectFiles.root().resolve(directory), 2)) {
                files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
            }
        }
        List<String> commands = new ArrayList<>();
        for (Path page : pages) {
            COMMAND.matcher(Files.readString(page)).results().forEach(match -> commands.add(match.group(1)));
        }
        assertTrue(commands.size() > 200, commands::toString);
        assertEquals(
                List.of(),
                commands.stream().filter(command -> !isPortable(command)).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"'a b'", "\"p99<1s\"", "@file", "-Da.b=1", "# why", "a={b}", "a[0]", "\"$HOME\"", "\\"})
    void wordThatAShellChangesIsNotPortable(String word) {
        assertFalse(isPortable("orrery run " + word));
    }

    private static boolean isPortable(String command) {
        return WORD.matcher(command)
                .results()
                .map(MatchResult::group)
                .allMatch(word -> word.startsWith("\"")
                        // PowerShell passes a word without spaces to a batch file without its quotes.
                        ? word.matches("\"[^$!]*\"") && (word.contains(" ") || word.matches("[^<>|&^]*"))
                        : word.matches("(?![@#]|-\\w.*[.,])[^'{}\\[\\]$\\\\]*"));
    }
}
