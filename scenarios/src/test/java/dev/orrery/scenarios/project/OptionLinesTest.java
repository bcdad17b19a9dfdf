package dev.orrery.scenarios.project;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The options of real servers that take a list of lines. */
final class OptionLinesTest {
    static Stream<Arguments> values() {
        return Stream.of(
                arguments(
                        "real-redis",
                        "config",
                        "[appendonly yes, appendfsync always]",
                        List.of("appendonly yes", "appendfsync always")),
                arguments(
                        "real-redis",
                        "config",
                        "['requirepass \"a, b\"', hz 5]",
                        List.of("requirepass \"a, b\"", "hz 5")),
                arguments("real-redis", "config", "['a, b']", List.of("a, b")),
                arguments("real-redis", "config", "'a, b'", List.of("a, b")),
                arguments("real-redis", "config", "[]", List.of()),
                arguments("real-redis", "endpoints", "[n1, n2]", List.of("n1, n2")),
                arguments("real-etcd", "flags", "['--cors=a,b', --debug]", List.of("--cors=a,b", "--debug")),
                arguments(
                        "real-etcd",
                        "flags",
                        "[--max-wals, 5, --max-snapshots, 5]",
                        List.of("--max-wals", "5", "--max-snapshots", "5")));
    }

    private static Scenario read(String text) {
        ScenarioReader.Reading reading = ScenarioReader.read("lines", text);
        assertEquals(List.of(), reading.errors(), text);
        return requireNonNull(reading.scenario());
    }

    private static Scenario scenario(String system, String option, String value) {
        return read("name: lines\nsystem: {name: " + system + ", nodes: 3, options: {" + option + ": " + value + "}}\n"
                + "workload: {name: register}\n");
    }

    @ParameterizedTest
    @MethodSource("values")
    void valueHasItsLines(String system, String option, String value, List<String> lines) {
        String text = scenario(system, option, value).system().options().texts().get(option);

        assertEquals(lines, requireNonNull(text).lines().toList());
    }

    @ParameterizedTest
    @MethodSource("values")
    void writtenScenarioReadsBackTheSame(String system, String option, String value) {
        Scenario scenario = scenario(system, option, value);

        assertEquals(scenario, read(ScenarioWriter.write(scenario)));
    }
}
