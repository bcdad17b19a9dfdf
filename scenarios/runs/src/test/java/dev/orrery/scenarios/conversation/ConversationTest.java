package dev.orrery.scenarios.conversation;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.golden.GoldenFile;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.trace.Trace;
import dev.orrery.sim.trace.TraceKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Servers say to each other what the files beside this test say: each holds a scenario and, below a line of dashes, its messages, operations,
 * roles and faults after the warm-up. Fields that are empty, 0 or false are left out. So a change of behaviour shows as a change of words.
 */
@Tag(GoldenFile.TAG)
final class ConversationTest {
    private static final Path FOLDER = Path.of("src/test/resources/dev/orrery/scenarios/conversation");
    private static final String LINE = "\n----\n";
    private static final Pattern OF_CLIENT = Pattern.compile("^\\S+ c\\d+ sends | to c\\d+( .lost.)?$");
    private static final Pattern EMPTY_FIELD = Pattern.compile("\"\\w+\":(null|false|0|\"\"|\\[]|-?\\d{9,})(,|(?=}))");

    static List<String> conversations() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("conversations")
    void serversSayWhatTheFileSays(String file) throws IOException {
        String text = Files.readString(FOLDER.resolve(file));
        int line = text.indexOf(LINE);
        String scenario = line < 0 ? text.stripTrailing() : text.substring(0, line);
        GoldenFile.assertContent(FOLDER.resolve(file), scenario + LINE + conversation(file, scenario));
    }

    private static String conversation(String file, String text) {
        ScenarioReader.Reading reading = ScenarioReader.read(file, text);
        Scenario scenario = Objects.requireNonNull(
                reading.scenario(), () -> reading.problems().toString());
        RunOptions options = RunOptions.DEFAULT.recording(new Recording.Last(100_000));
        Trace trace = Runs.run(Subject.of(scenario, text), new Seed(1), options).trace();
        Set<Long> lost = LongStream.rangeClosed(trace.first(), trace.last())
                .filter(event -> trace.kind(event) == TraceKind.DROP)
                .mapToObj(trace::message)
                .collect(Collectors.toSet());
        List<String> lines = LongStream.rangeClosed(trace.first(), trace.last())
                .filter(event -> trace.time(event) >= scenario.warmUp() && isSaid(trace, event))
                .mapToObj(event -> readable(trace.words(event)) + (lost.contains(event) ? " (lost)" : ""))
                .filter(line -> !OF_CLIENT.matcher(line).find())
                .toList();
        return together(lines);
    }

    private static boolean isSaid(Trace trace, long event) {
        return switch (trace.kind(event)) {
            case SEND, CRASH, RESTART, FAULT, HEAL, INVOKE, OK, FAIL, INFO -> true;
            case STATE -> trace.isRole(event);
            default -> false;
        };
    }

    /** Returns a line without the marks of JSON, and without fields that are empty or only identify something. */
    private static String readable(String line) {
        return EMPTY_FIELD
                .matcher(line)
                .replaceAll("")
                .replaceAll("\"(\\w+)\":", "$1 ")
                .replaceAll("\"|,(?=[}\\]])", "");
    }

    /** Writes messages that a server sends to several others in one line. */
    private static String together(List<String> lines) {
        StringBuilder text = new StringBuilder();
        String before = "";
        for (String line : lines) {
            int to = line.lastIndexOf(" to ");
            if (line.contains(" sends ") && line.substring(0, to).equals(before)) {
                text.insert(text.length() - 1, "," + line.substring(to + 3));
            } else {
                text.append(line).append('\n');
            }
            before = line.contains(" sends ") ? line.substring(0, to) : "";
        }
        return text.toString();
    }
}
