package dev.orrery.scenarios.sweep;

import dev.orrery.reports.sharing.Redaction;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.wording.RunWording;
import dev.orrery.scenarios.result.Breach;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.random.Seed;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes results as a JUnit report, the XML of Ant and Maven Surefire that build servers read. A run or a sweep is one test
 * case: a failure if it failed, and an error if it was inconclusive.
 */
public final class JUnitReport {
    private JUnitReport() {}

    /**
     * A test that passed, failed, or had no result, which is an error.
     *
     * @param details the text of a failure or an error
     * @param output the measured values and other remarks
     */
    public record TestCase(String name, Verdict verdict, String message, String details, String output) {
        /** Creates a test that has only a message. */
        public TestCase(String name, Verdict verdict, String message) {
            this(name, verdict, message, message, "");
        }
    }

    /** Returns the test case of a run, without private values. */
    public static TestCase ofRun(String name, RunResult result, Redaction redaction, String reproduce) {
        Verdict verdict = result.outcome().againstExpectation();
        String breaches = Breach.in(result).stream()
                .map(breach -> breach.isCheck() ? breach.title() : breach.name() + " is " + breach.detail())
                .collect(Collectors.joining("; "));
        String otherwise = verdict == Verdict.PASS
                ? RunWording.passed(result)
                : result.outcome().reason();
        String message = breaches.isEmpty() ? otherwise : breaches + (verdict == Verdict.PASS ? ", as expected" : "");
        StringBuilder lines = new StringBuilder();
        result.checks().stream()
                .filter(check -> check.verdict() != Verdict.PASS && check.notExercised() == null)
                .forEach(check -> lines.append(check.name() + ": " + redaction.inMessage(check.message()) + "\n"));
        result.thresholds()
                .forEach(each -> lines.append(each.name() + ": " + RunWording.measured(result, each) + "\n"));
        result.plan()
                .caveats()
                .forEach(warning -> lines.append("warning: " + redaction.inMessage(warning.text()) + "\n"));
        String text = lines + "reproduce: " + reproduce + "\n";
        return new TestCase(name, verdict, message, text, text);
    }

    /** Returns the test case of a sweep, given the command that reproduces the run of a seed. */
    public static TestCase ofSweep(String name, Summary summary, Function<Seed, String> reproduction) {
        String stories = Stream.concat(summary.failures().stream(), summary.doubts().stream())
                .map(group -> story(summary, group, reproduction))
                .collect(Collectors.joining());
        String message = reasons(summary);
        // Some build servers show only the text, and none of the attributes.
        return new TestCase(name, summary.verdict(), message, stories.isEmpty() ? message : stories, remarks(summary));
    }

    /** Returns the XML document for some tests. */
    public static String of(String suite, List<TestCase> cases) {
        String content = cases.stream()
                .map(test -> testCase(suite, test, "", problem(test, "")))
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
        TestCase test = ofSweep("sweep", summary, reproduction);
        String testCase = testCase(scenario.replace('/', '.'), test, time, problem(test, attribute("type", "sweep")));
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

    private static String testCase(String className, TestCase test, String attributes, String problem) {
        String content = problem + (test.output().isEmpty() ? "" : textElement("system-out", "", test.output()));
        return "  <testcase" + attribute("classname", className) + attribute("name", test.name()) + attributes
                + (content.isEmpty() ? "/>\n" : ">\n" + content + "  </testcase>\n");
    }

    /** Returns the failure or the error of a test; empty if it passed. */
    private static String problem(TestCase test, String attributes) {
        String name = test.verdict() == Verdict.FAIL ? "failure" : "error";
        return test.verdict() == Verdict.PASS
                ? ""
                : textElement(name, attributes + attribute("message", test.message()), test.details());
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

    /** Returns what the status of the test case does not show: the measured values, an expected failure, and the checks and faults that were not exercised. */
    private static String remarks(Summary summary) {
        StringBuilder remarks = new StringBuilder();
        summary.thresholds().forEach(each -> remarks.append(each.name() + ": " + each.words() + "\n"));
        if (summary.shown() > 0) {
            remarks.append("expected failure: " + summary.expectedFailures() + "\n");
        }
        summary.notExercised()
                .forEach((check, reason) -> remarks.append(check + " was not exercised in any seed: " + reason + "\n"));
        summary.warnings().forEach(warning -> remarks.append("warning: " + warning + "\n"));
        return remarks.toString();
    }

    private static String reasons(Summary summary) {
        Stream<String> values = summary.thresholds().stream()
                .filter(each -> each.missed() > 0)
                .map(each -> "the worst " + each.name() + " is " + (each.worstAtLeast() ? "at least " : "")
                        + each.worst() + ", not " + each.limit());
        String passed = summary.shown() > 0 ? summary.expectedFailures() + ", as expected" : summary.passedSeeds();
        Stream<String> first = summary.verdict() == Verdict.PASS
                ? Stream.of(passed)
                : Stream.concat(summary.reasons().stream(), values);
        return Stream.concat(first, Stream.of(summary.ending().words()))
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
