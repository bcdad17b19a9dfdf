package dev.orrery.scenarios.assess;

import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.run.Subject;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** The profiles of Redis and etcd, compared with the installed products in the same failure modes. */
@Tag("long")
@Tag("servers")
final class RealComparisonTest {
    private static final long SEED = 1;

    /** A short failover keeps the runs short. After the fault, Sentinel needs about ten seconds to demote a former primary. */
    private static final String REDIS = """
            name: redis
            system: {like: redis-sentinel, nodes: %d, options: {failover-after: 5s, %s}}
            profile: %s
            duration: 48s
            workload: {name: register, clients: 10, rate: 10/s, mix: {write: 1}}
            """;

    private static final String ETCD = """
            name: etcd
            system: {like: etcd-3.5, nodes: %d, options: {%s}}
            profile: %s
            duration: 14s
            workload: {name: register, clients: 10, rate: 20/s, mix: {write: 1}}
            """;

    private static Subject model(
            String product, int servers, String environment, @Nullable String options, @Nullable String fault) {
        boolean isRedis = product.equals("redis-sentinel");
        return Impact.subject(
                String.format(
                        Locale.ROOT,
                        isRedis ? REDIS : ETCD,
                        servers,
                        Objects.requireNonNullElse(options, ""),
                        environment),
                fault == null ? List.of() : List.of("faults=[{" + fault + ", at: " + (isRedis ? "18s" : "5s") + "}]"));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvFileSource(resources = "real-comparisons.csv", delimiter = '|')
    void profileAgreesWithTheProduct(
            String product,
            String failureMode,
            int servers,
            String environment,
            @Nullable String options,
            @Nullable String fault)
            throws UsageException {
        Subject model = model(product, servers, environment, options, fault);
        Subject real = Impact.subject(model.text(), RealProduct.values(product, model));

        Impact.assertAgree(Impact.of(Impact.run(real, SEED)), Impact.median(model));
    }
}
