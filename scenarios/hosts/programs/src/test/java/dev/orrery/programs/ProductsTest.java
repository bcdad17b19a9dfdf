package dev.orrery.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.programs.Product.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Products from Maven Central run in a simulation as they are, under power cuts, partitions, pauses and kills. Each seed has one digest, whether its run is
 * the first of a process or a later one, and with any number of processors.
 */
@Tag("long")
@Tag("programs")
final class ProductsTest {
    private static final Path PRODUCTS = Path.of("../../../examples/products/README.md");
    private static final Path BUGS = Path.of("../../../examples/known-bugs/README.md");

    private static final List<String> SEEDS = List.of("0", "1", "2");
    private static final String FAILED = "failed: ";

    /** The number of processes that each run all seeds of a product. If it is 1, a second process runs only the second seed. */
    private static final int REPEATS = Integer.getInteger("orrery.repeats", 1);

    private final ExecutorService processes = Executors.newFixedThreadPool(2);
    private final Map<Product, Future<String>> paths = new HashMap<>();

    @AfterEach
    void endThreads() {
        processes.shutdownNow();
    }

    /** Queues all runs at once, so that Maven starts only once and both processors have work until the end. */
    @TestFactory
    List<DynamicTest> productsRunAsThePagesSay() throws Exception {
        Processes.assumeLinux();
        List<Product> products = Product.all();
        List<Product> bugs = Product.bugs();
        List<Product> all = new ArrayList<>(products);
        for (Product bug : bugs) {
            all.add(bug);
            all.addAll(fixed(bug));
        }
        Product.resolve(all);
        all.forEach(each -> paths.put(each, processes.submit(() -> each.compile())));

        List<DynamicTest> tests = new ArrayList<>();
        for (Product product : products) {
            tests.add(repeatsItsRuns(product));
        }
        for (Product bug : bugs) {
            tests.add(isFoundFromASeed(bug));
        }
        return tests;
    }

    /** Returns a test that the seeds of a product pass, and have the same digests in each process. Each process begins with another seed. */
    private DynamicTest repeatsItsRuns(Product product) throws IOException {
        List<Future<List<Run>>> started = new ArrayList<>();
        for (int i = 0; i < Math.max(2, REPEATS); i++) {
            List<String> seeds = new ArrayList<>(SEEDS);
            Collections.rotate(seeds, -i);
            List<String> options = i % 2 == 0 ? Product.fast() : Product.elsewhere();
            started.add(start(product, options, i < REPEATS ? seeds : seeds.subList(0, 1)));
        }
        return DynamicTest.dynamicTest(product.name(), () -> {
            Map<String, String> first = new HashMap<>();
            for (Future<List<Run>> process : started) {
                for (Run run : process.get()) {
                    assertPassed(run);
                    first.putIfAbsent(run.seed(), run.outcome());
                    assertEquals(first.get(run.seed()), run.outcome(), product.name() + ", seed " + run.seed());
                }
            }
            List<Run> runs = started.get(0).get();
            assertEquals(
                    true,
                    4 * runs.get(runs.size() - 1).classes() < runs.get(0).classes(),
                    () -> "the last seed must reuse most classes: " + runs);
            requireOn(
                    PRODUCTS,
                    "| %s | %s | %s |".formatted(product.link(PRODUCTS), product.version(), product.description()));
        });
    }

    /** Returns a test that the version with a bug fails with the seed on the page, and that the fixed version, if there is one, passes it. */
    private DynamicTest isFoundFromASeed(Product bug) throws IOException {
        List<String> seed = List.of(row(bug).get(1));
        Future<List<Run>> failing = start(bug, Product.fast(), seed);
        List<Future<List<Run>>> passing = new ArrayList<>();
        for (Product each : fixed(bug)) {
            passing.add(start(each, Product.fast(), seed));
        }
        return DynamicTest.dynamicTest(bug.name(), () -> {
            String outcome = failing.get().get(0).outcome();
            assertEquals(true, outcome.startsWith(FAILED), outcome);
            for (Future<List<Run>> each : passing) {
                each.get().forEach(ProductsTest::assertPassed);
            }
            assertEquals(bug.description() + " |", row(bug).get(2));
        });
    }

    /** Returns the test of a bug with the version that fixes it; empty if there is none, or if the test cannot confirm the fix. */
    private static List<Product> fixed(Product bug) throws IOException {
        String version = row(bug).get(0);
        return List.of("none", "not confirmed").contains(version) ? List.of() : List.of(bug.with(version));
    }

    /** Returns the fixed version, the seed and the description in a bug's row on the page. */
    private static List<String> row(Product bug) throws IOException {
        String start = "| %s | %s | ".formatted(bug.link(BUGS), bug.version());
        String row = Files.readAllLines(BUGS).stream()
                .filter(line -> line.startsWith(start))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no row starts with " + start));
        return List.of(row.substring(start.length()).split(" \\| ", 3));
    }

    private Future<List<Run>> start(Product product, List<String> options, List<String> seeds) {
        Future<String> path = Objects.requireNonNull(paths.get(product));
        return processes.submit(() -> product.run(path.get(), options, seeds));
    }

    private static void assertPassed(Run run) {
        assertEquals(false, run.outcome().startsWith(FAILED), run::toString);
    }

    private static void requireOn(Path page, String row) throws IOException {
        assertEquals(true, Files.readString(page).contains(row), row);
    }
}
