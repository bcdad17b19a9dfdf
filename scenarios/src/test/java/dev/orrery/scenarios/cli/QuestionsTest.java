package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.library.Library;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The scenarios in {@code questions} pass with seed 1, and fail with the value that their descriptions suggest to try. */
@Tag("long")
@Tag("manual")
final class QuestionsTest {
    private static final Pattern SUGGESTED = Pattern.compile("With((\\s+--set\\s+\\S*[^\\s,])+)");

    @TempDir
    private Path folder = Path.of("");

    static List<String> questions() {
        return Library.names().stream()
                .filter(name -> name.startsWith("questions/"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("questions")
    void questionIsAnsweredByTheRunWithAndWithoutTheSuggestedValue(String name) throws IOException {
        Outcome asked = orrery("run", name, "--seed", "1", "--out", folder.toString());
        assertEquals(0, asked.exitCode(), asked::out);
        String text;
        try (InputStream in = Library.open(name)) {
            text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        Matcher suggested = SUGGESTED.matcher(text);
        if (suggested.find()) {
            List<String> words = new ArrayList<>(List.of("run", name, "--seed", "1", "--out", folder.toString()));
            words.addAll(List.of(suggested.group(1).strip().split("\\s+", -1)));
            Outcome tried = orrery(words.toArray(String[]::new));
            assertEquals(1, tried.exitCode(), tried::out);
        }
    }
}
