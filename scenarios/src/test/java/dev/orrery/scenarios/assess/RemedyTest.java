package dev.orrery.scenarios.assess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.Profile;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.Subject;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The changes that an assessment tries. */
final class RemedyTest {
    static Set<String> products() {
        return Profile.PRODUCT.descriptions().keySet();
    }

    @ParameterizedTest
    @MethodSource("products")
    void eachProductHasSettingsThatItsScenarioAccepts(String product) {
        String text =
                "name: c\nsystem: {like: " + product + "}\nworkload: {name: register, mix: {read: 1, write: 1}}\n";
        List<Remedy> remedies = Remedy.all(Product.of(product, false), List.of());
        assertTrue(remedies.stream().anyMatch(remedy -> !remedy.setting().isEmpty()), remedies::toString);
        for (Remedy remedy : remedies) {
            assertFalse(remedy.values().isEmpty(), remedy::toString);
            ScenarioReader.Reading reading =
                    ScenarioReader.read("c", text, new Overrides(remedy.values()), Catalog.onClassPath());
            assertTrue(reading.scenario() != null && reading.warnings().isEmpty(), remedy + ": " + reading);
        }
    }

    @Test
    void productGetsNoOptionThatItDoesNotHave() {
        assertEquals(
                List.of(
                        "ttl: 20, loop_wait: 10, retry_timeout: 5",
                        "synchronous_mode: true, synchronous_commit: on",
                        "--set workload.driver.attempt-timeout=100ms",
                        "--set " + Reproduction.quoted("workload.driver.retry={budget: 10%}")),
                Remedy.all(Product.of("postgres-patroni", false), List.of()).stream()
                        .map(Remedy::words)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "lan, system.options.election-timeout=500ms..1s, false",
        "wan-three-regions, system.options.election-timeout=500ms..1s, true",
        "wan-three-regions, system.options.election-timeout=2s..4s, false",
        "lan, workload.driver.attempt-timeout=100ms, true",
        "lan, workload.driver.attempt-timeout=500ms, false"
    })
    void timeoutThatNormalOperationWouldTriggerIsNotAdvised(String environment, String value, boolean isRejected) {
        String text = "{name: c, system: {like: etcd-3.5}, workload: {name: register}, profile: " + environment + "}";
        Subject cluster =
                Subject.of(Objects.requireNonNull(ScenarioReader.read("c", text).scenario()), text);

        assertEquals(
                isRejected,
                new Remedy("", List.of(value)).objection(cluster, 126e6).isPresent());
    }

    @Test
    void overrideReplacesTheProductOfTheScenario() {
        Overrides values = new Overrides(List.of("system.like=consul-1.20", "system.nodes=3"));
        assertEquals("consul-1.20", Profile.product("system: {like: etcd-3.5}", values));
    }
}
