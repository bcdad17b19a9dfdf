package dev.orrery.acceptance.generated;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.cli.CommandLineRun;
import dev.orrery.scenarios.defaults.WidenedScenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A directory with a scenario, on which commands run in this JVM. A command that crashes or rejects its input fails the test. */
final class Workspace {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|\\S+");

    final Path directory;
    final String text;
    final String file;
    final Scenario scenario;
    private final Map<Integer, Result> runs = new TreeMap<>();

    /** The exit code and standard output of a command, and the directory of its files. */
    record Result(int exitCode, String out, Path directory) {
        JsonNode json() {
            return JSON.readTree(out);
        }

        String field(String name) {
            return json().required(name).asString();
        }

        /** Returns the file whose path ends with a regular expression. */
        Path file(String end) throws IOException {
            try (Stream<Path> files = Files.walk(directory)) {
                return files.filter(path -> path.toString().replace('\\', '/').matches(".*/" + end))
                        .findFirst()
                        .orElseThrow();
            }
        }

        /** Returns the text of a page, with one line for each element. */
        String page(String end) throws IOException {
            return Files.readString(file(end))
                    .replaceAll("(?s)<(script|style|svg).*?</\\1>", "")
                    .replaceAll("<[^>]*>", "\n")
                    .replaceAll("\n+", "\n")
                    .replace("&gt;", ">")
                    .replace("&lt;", "<")
                    .replace("&#39;", "'")
                    .replace("&quot;", "\"")
                    .replace("&amp;", "&");
        }
    }

    Workspace(Path directory, String text) throws IOException {
        this.directory = directory;
        this.text = text;
        try (Stream<Path> data = Files.list(WidenedScenario.DATA)) {
            for (Path each : data.toList()) {
                Files.copy(each, directory.resolve(each.getFileName()));
            }
        }
        file = write("generated.yaml", text);
        scenario = WidenedScenario.read(text).orElseThrow();
    }

    String write(String name, String content) throws IOException {
        return Files.writeString(directory.resolve(name), content).toString();
    }

    /** Returns the result of {@code run --json}, which all other commands must agree with. */
    Result run(int seed) throws IOException {
        if (!runs.containsKey(seed)) {
            runs.put(seed, orrery("run", file, "--seed", seed, "--json"));
        }
        return runs.get(seed);
    }

    Result orrery(Object... arguments) throws IOException {
        return orreryIn(Files.createTempDirectory(directory, "out"), arguments);
    }

    Result orreryIn(Path out, Object... arguments) {
        List<String> words =
                new ArrayList<>(Stream.of(arguments).map(String::valueOf).toList());
        words.addAll(
                switch (words.get(0)) {
                    case "run", "sweep", "compare" -> List.of("--out", out.toString());
                    case "shrink" -> List.of("--out", out.resolve("case.yaml").toString(), "--budget", "60");
                    case "explain" -> List.of("--tries", "1", "--points", "2");
                    default -> List.of();
                });
        CommandLineRun.Outcome outcome = CommandLineRun.orrery(words.toArray(String[]::new));
        assertTrue(List.of(0, 1, 3).contains(outcome.exitCode()), () -> words + ": " + outcome);
        Result result = new Result(outcome.exitCode(), outcome.out(), out);
        if (words.contains("--json") && outcome.exitCode() != 3) {
            assertTrue(result.json().isObject(), words::toString);
        }
        return result;
    }

    /** Returns the suggestions of a command in some output, each as its arguments. */
    static List<Object[]> suggestions(String output, String command) {
        return Pattern.compile("(?m)(?:^|  )orrery (" + command + " .*)$")
                .matcher(output)
                .results()
                .map(line -> line.group(1))
                .distinct()
                .map(line -> WORD.matcher(line)
                        .results()
                        .map(word -> word.group().replaceAll("^['\"]|['\"]$", ""))
                        .toArray())
                .toList();
    }

    static void assertContains(String output, String part) {
        assertTrue(
                output.replaceAll("\\s+", " ").contains(part.replaceAll("\\s+", " ")),
                () -> "'" + part + "' is not in:\n" + output);
    }
}
