package dev.orrery.junit;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * The results of a test method that was run as an IDE does.
 *
 * @param results the result of each test by its name in reports, or by its ID if an earlier test has that name
 */
public record Launched(Map<String, TestExecutionResult> results) {

    /**
     * Runs a test method.
     *
     * @param properties system properties for this run, each followed by its value
     */
    public static Launched run(Class<?> test, String method, String... properties) {
        List<String> before = new ArrayList<>();
        for (int i = 0; i < properties.length; i += 2) {
            before.add(System.getProperty(properties[i]));
            System.setProperty(properties[i], properties[i + 1]);
        }
        Map<String, TestExecutionResult> results = new LinkedHashMap<>();
        try {
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectMethod(test, method, Trial.class.getName()))
                                    .build(),
                            new TestExecutionListener() {
                                @Override
                                public void executionFinished(TestIdentifier identifier, TestExecutionResult result) {
                                    if (identifier.isTest()
                                            || result.getStatus() == TestExecutionResult.Status.FAILED) {
                                        String name = identifier.getDisplayName();
                                        results.put(
                                                results.containsKey(name) ? identifier.getUniqueId() : name, result);
                                    }
                                }
                            });
        } finally {
            for (int i = 0; i < properties.length; i += 2) {
                String old = before.get(i / 2);
                if (old == null) {
                    System.clearProperty(properties[i]);
                } else {
                    System.setProperty(properties[i], old);
                }
            }
        }
        return new Launched(results);
    }

    /** Returns the message of the only test, which failed; empty if it passed. */
    public String failure() {
        return thrown().map(Throwable::getMessage).orElse("");
    }

    /** Returns what the only test has thrown; empty if it passed. */
    public Optional<Throwable> thrown() {
        if (results.size() != 1) {
            throw new AssertionError("expected one test, not " + results);
        }
        return results.values().iterator().next().getThrowable();
    }
}
