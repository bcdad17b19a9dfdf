package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.NodeRemoval;
import dev.orrery.scenarios.Scenario;

/** Removes clients. The remaining ones keep their request rate. */
final class FewerClients {
    /** Up to this number of clients, each number is tried; above it, the number is halved repeatedly. */
    private static final int MAX_TRIED_EACH = 4;

    private FewerClients() {}

    static Scenario reduce(Scenario scenario, Oracle oracle) {
        int clients = scenario.workload().load().clients();
        for (int fewer = 1; fewer < clients && fewer <= MAX_TRIED_EACH; fewer++) {
            Scenario candidate = NodeRemoval.withClients(scenario, fewer);
            if (oracle.fails(candidate)) {
                return candidate;
            }
        }
        if (scenario.workload().load().isElastic()) {
            Scenario fixed = scenario.withWorkload(scenario.workload().withFixedClients());
            return oracle.fails(fixed) ? fixed : scenario;
        }
        Scenario least = scenario;
        for (int fewer = clients / 2; fewer > MAX_TRIED_EACH; fewer /= 2) {
            Scenario candidate = NodeRemoval.withClients(scenario, fewer);
            if (!oracle.fails(candidate)) {
                return least;
            }
            least = candidate;
        }
        return least;
    }
}
