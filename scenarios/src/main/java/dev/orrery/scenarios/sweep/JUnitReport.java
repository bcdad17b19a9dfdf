package dev.orrery.scenarios.sweep;

import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.random.Seed;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes a summary as a JUnit report, the XML of Ant and Maven Surefire that build servers read. A sweep is one test
 * case: a failure if the sweep failed, and an error if it was inconclusive.
 */
public final class JUnitReport {
    private JUnitReport() {}

    /** A test that passed, failed, or had no result, which is an error. */
    public record TestCase(String name, Verdict verdict, String message) {}

    /** Returns the XML document for some tests. */
    public static String of(String suite, List<TestCase> cases) {
        String content = cases.stream()
                .map(test -> testCase(suite, test, "", problem(test, "", test.message())))
                .collect(Collectors.joining());
        return suite(suite, cases, "", content);
    }

    /**
     * Returns the XML document.
     *
     * @param seconds the duration of the sweep in seconds
     * @param reproduction returns the command that reproduces the run of a seed
     */
    public static String of(Summary summary, double seconds, Function<Seed, String> reproduction) {
        String scenario = summary.plan().scenario();
        String time = attribute("time", Format.decimals(seconds, 3));
        TestCase test = new TestCase("sweep", summary.verdict(), reasons(summary));
        String stories = summary.verdict() == Verdict.PASS
                ? ""
                : Stream.concat(summary.failures().stream(), summary.doubts().stream())
                        .map(group -> story(summary, group, reproduction))
                        .collect(Collectors.joining());
        // Some build servers show only the text, and none of the attributes.
        String content = problem(test, attribute("type", "sweep"), stories.isEmpty() ? test.message() : stories);
        String remarks = remarks(summary);
        if (!remarks.isEmpty()) {
            content += textElement("system-out", "", remarks);
        }
        String testCase = testCase(scenario.replace('/', '.'), test, time, content);
        return suite("orrery sweep " + scenario, List.of(test), time, properties(summary) + testCase);
    }

    private static String suite(String name, List<TestCase> cases, String attributes, String content) {
        return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuite" + attribute("name", name)
                + attribute("tests", cases.size()) + attribute("failures", count(cases, Verdict.FAIL))
                + attribute("errors", count(cases, Verdict.INCONCLUSIVE)) + attribute("skipped", 0) + attributes + ">\n"
                + content + "</testsuite>\n";
    }

    private static long count(List<TestCase> cases, Verdict verdict) {
        return cases.stream().filter(test -> test.verdict() == verdict).count();
    }

    private static String testCase(String className, TestCase test, String attributes, String content) {
        return "  <testcase" + attribute("classname", className) + attribute("name", test.name()) + attributes
                + (content.isEmpty() ? "/>\n" : ">\n" + content + "  </testcase>\n");
    }

    /** Returns the failure or the error of a test; empty if it passed. */
    private static String problem(TestCase test, String attributes, String text) {
        String name = test.verdict() == Verdict.FAIL ? "failure" : "error";
        return test.verdict() == Verdict.PASS
                ? ""
                : textElement(name, attributes + attribute("message", test.message()), text);
    }

    private static String textElement(String name, String attributes, String text) {
        return "    <" + name + attributes + ">" + escaped(text) + "</" + name + ">\n";
    }

    private static String properties(Summary summary) {
        return "  <properties>\n"
                + property("seeds", summary.plan().range())
                + property("run", summary.seeds())
                + property("ending", summary.ending().text())
                + property("orrery", summary.plan().inputs().version())
                + property("scenarioSha256", summary.plan().inputs().sha256())
                + "  </properties>\n";
    }

    private static String property(String name, Object value) {
        return "    <property" + attribute("name", name) + attribute("value", value) + "/>\n";
    }

    /** Returns what the status of the test case does not show: an expected failure, and the checks and faults that were not exercised. */
    private static String remarks(Summary summary) {
        StringBuilder remarks = new StringBuilder();
        if (summary.shown() > 0) {
            remarks.append("expected failure: " + summary.expectedFailures() + "\n");
        }
        summary.notExercised()
                .forEach((check, reason) -> remarks.append(check + " was not exercised in any seed: " + reason + "\n"));
        summary.warnings().forEach(warning -> remarks.append("warning: " + warning + "\n"));
        return remarks.toString();
    }

    private static String reasons(Summary summary) {
        return Stream.concat(
                        summary.reasons().stream(), Stream.of(summary.ending().words()))
                .filter(words -> !words.isEmpty())
                .collect(Collectors.joining("; "));
    }

    private static String story(Summary summary, Group group, Function<Seed, String> reproduction) {
        Seed seed = new Seed(group.smallest());
        return group.signature().check() + "\n" + group.count() + " of " + summary.seeds() + " seeds, the smallest "
                + seed.brief() + ": " + group.message() + "\nreproduce: " + reproduction.apply(seed) + "\n\n";
    }

    /** Escapes the text of an element; characters that XML does not allow become question marks. */
    private static String escaped(String text) {
        StringBuilder escaped = new StringBuilder();
        text.codePoints().forEach(character -> {
            switch (character) {
                case '&' -> escaped.append("&amp;");
                case '<' -> escaped.append("&lt;");
                case '>' -> escaped.append("&gt;");
                default -> escaped.appendCodePoint(isXml(character) ? character : '?');
            }
        });
        return escaped.toString();
    }

    private static boolean isXml(int character) {
        return character == '\t'
                || character == '\n'
                || character == '\r'
                || (character >= 0x20 && character <= 0xD7FF)
                || (character >= 0xE000 && character <= 0xFFFD)
                || character >= 0x10000;
    }

    /** Returns an attribute with a leading space. */
    private static String attribute(String name, Object value) {
        return " " + name + "=\""
                + escaped(value.toString()).replace("\"", "&quot;").replace("\n", "&#10;") + '"';
    }
}
