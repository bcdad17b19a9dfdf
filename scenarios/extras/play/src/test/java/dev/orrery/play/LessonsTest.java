package dev.orrery.play;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.play.engine.PlayEngine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The goal of each lesson is open at its beginning, and its own solution reaches it. */
@Tag("long")
@Tag("browser")
class LessonsTest {
    private static final Pattern SOLUTION = Pattern.compile("^# solution: .* \\| (.*)$", Pattern.MULTILINE);

    static List<String> lessons() throws IOException {
        return text("index.txt").lines().skip(1).toList();
    }

    private static String text(String name) throws IOException {
        try (InputStream in = PlayEngine.class.getResourceAsStream("/dev/orrery/play/page/lessons/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static boolean isReached(String scenario, String changes) {
        String answer = PlayEngine.run(scenario, changes);
        assertEquals(2, answer.split("\0", -1).length, answer);
        JsonNode result = new JsonMapper().readTree(answer.split("\0", -1)[1]);
        return result.path("expected").asBoolean();
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void solutionReachesTheGoal(String lesson) throws IOException {
        String scenario = text(lesson + ".yaml");
        String solution = SOLUTION.matcher(scenario)
                .results()
                .map((MatchResult change) -> change.group(1))
                .collect(Collectors.joining("\n"));
        assertFalse(isReached(scenario, ""), "reached without a click");
        assertEquals(true, isReached(scenario, solution));
        assertTrue(scenario.contains("\n# explanation: "), "the reached goal is not explained");
    }

    @Test
    void thereAreEnoughLessons() throws IOException {
        assertEquals(12, lessons().size());
    }
}
