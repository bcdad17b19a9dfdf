package dev.orrery.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import com.example.ProgramTrials;
import com.example.RealServerTrials;
import com.example.SimTrials;
import com.example.SimVerdictTrials;
import com.example.VerdictTrials;
import dev.orrery.sim.system.SetupException;
import dev.orrery.supervisor.NativeProgram;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs {@link ProgramTrials} in a process with the agent, and reports their results as its own. */
final class ProgramsTest {
    private static final String PASSED = "passed";

    /** Runs the trials of a class, and prints the name and the result of each. */
    public static void main(String[] arguments) throws ClassNotFoundException {
        PrintStream results = new PrintStream(System.err, true, StandardCharsets.UTF_8);
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(Class.forName(arguments[0])))
                                .build(),
                        new TestExecutionListener() {
                            @Override
                            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                                if (test.isTest()) {
                                    String outcome = result.getThrowable()
                                            .map(ProgramsTest::describe)
                                            .orElse(PASSED);
                                    results.println(test.getDisplayName() + "\t" + outcome);
                                }
                            }
                        });
    }

    /** Returns an exception and its causes in one line. */
    private static String describe(Throwable thrown) {
        StringBuilder line = new StringBuilder();
        for (Throwable each = thrown; each != null; each = each.getCause()) {
            line.append(each).append("; ");
        }
        return line.toString().replace("\n", "\\n");
    }

    @TestFactory
    @Tag("long")
    @Tag("programs")
    List<DynamicTest> trialsOfPrograms() throws Exception {
        return run(ProgramTrials.class, /* minutes= */ 5);
    }

    @TestFactory
    @Tag("long")
    @Tag("programs")
    List<DynamicTest> verdictsOfPrograms() throws Exception {
        return run(VerdictTrials.class, /* minutes= */ 5);
    }

    @TestFactory
    @Tag("slow")
    @Tag("platform")
    List<DynamicTest> imperativeTests() throws Exception {
        return run(SimTrials.class, /* minutes= */ 5);
    }

    @TestFactory
    @Tag("long")
    @Tag("programs")
    List<DynamicTest> failuresOfImperativeTests() throws Exception {
        return run(SimVerdictTrials.class, /* minutes= */ 5);
    }

    @TestFactory
    @Tag("long")
    @Tag("programs")
    List<DynamicTest> realServers() throws Exception {
        try {
            NativeProgram.command("true");
        } catch (SetupException unsupported) {
            Assumptions.abort(unsupported.getMessage());
        }
        return run(RealServerTrials.class, /* minutes= */ 10);
    }

    static List<DynamicTest> run(Class<?> trials, int minutes) throws Exception {
        String printed = Processes.simulate(ProgramsTest.class, "", minutes, trials.getName());
        List<DynamicTest> tests = new ArrayList<>();
        // Libraries print stack traces there, too.
        printed.lines().filter(line -> line.matches("\\w+\\(\\)\t.*")).forEach(line -> {
            String[] result = line.split("\t", 2);
            tests.add(DynamicTest.dynamicTest(result[0], () -> assertEquals(PASSED, result[1], result[0])));
        });
        assertEquals(false, tests.isEmpty(), printed);
        return tests;
    }

    @Test
    void theCodeOnThePageIsCompiled() throws IOException {
        requireCode(
                Path.of("../../../docs/java.md"),
                Path.of("../../../examples/shedlock/src/test/java/ShedLockTest.java"),
                Path.of("../../../examples/spring-boot/src/test/java/shop/ShopJarIT.java"),
                Path.of("src/test/java/com/example/SimTrials.java"),
                Path.of("../../../examples/spring-boot/src/test/java/shop/ShopTest.java"),
                Path.of("../junit/src/test/java/com/example/tour/Tour.java"));
    }

    @Test
    void theCodeInTheExamplesIsCompiled() throws IOException {
        requireCode(
                Path.of("../../../examples/real-servers/README.md"),
                Path.of("../../../examples/real-servers/src/test/java/CacheTest.java"));
        requireCode(
                Path.of("../../../examples/spring-boot/README.md"),
                Path.of("../../../examples/spring-boot/src/test/java/orders/OrdersTest.java"));
    }

    /** Checks that the code on a page is from these sources. */
    private static void requireCode(Path page, Path... sources) throws IOException {
        StringBuilder all = new StringBuilder();
        for (Path source : sources) {
            all.append(Files.readString(source));
        }
        String known = withoutIndentation(all.toString());
        Matcher blocks = Pattern.compile("(?ms)^```java\\n(.*?)^```").matcher(Files.readString(page));
        while (blocks.find()) {
            String block = blocks.group(1);
            assertEquals(true, known.contains(withoutIndentation(block)), block);
        }
    }

    private static String withoutIndentation(String code) {
        return code.lines().map(String::strip).collect(Collectors.joining("\n"));
    }
}
