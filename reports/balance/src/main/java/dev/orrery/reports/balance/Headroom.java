package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.reports.balance.ProxyScenario.Machine;
import dev.orrery.reports.nodes.ProxyRules;
import dev.orrery.sim.workload.TimedRequest;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/**
 * The factors by which the traffic of the busiest sustained period can grow until a server saturates under the user's policy.
 *
 * @param withOneDead the factor after the worst failure of one server
 * @param peak the rate of that period divided by the mean rate
 * @param isBound whether the pool may take more, because the log does not show its limit, or a backup takes what exceeds the connection limits
 */
record Headroom(double withAll, double withOneDead, double peak, boolean isBound) {
    /** A queue absorbs a shorter burst. */
    private static final double SUSTAINED_NANOS = 10e9;
    /** Computes the headroom with the lowest plausible capacity. */
    static Headroom of(PolicyComparison comparison) {
        ProxyScenario scenario = comparison.scenarios.get(PoolModel.LOWEST);
        List<Machine> servers = scenario.servers().stream()
                .filter(each -> each.backend().server().up())
                .toList();
        double rate = 1e9 * scenario.arrivals().size() / (scenario.span() + 1);
        DoubleSummaryStatistics shares = servers.stream()
                .mapToDouble(each -> scenario.capacity(each) / rate)
                .summaryStatistics();

        Prediction baseline = comparison.baseline();
        boolean skipsFullServers = comparison.own().hashing() == null
                && servers.stream()
                        .allMatch(each -> each.slots() == each.backend().limit());
        boolean isPooled = skipsFullServers || baseline.policy().equals("least-connections");
        double withAll = isPooled ? shares.getSum() : baseline.headroom();
        double simulated = comparison.under(PolicyComparison.DEAD).get(0).headroom();
        Members nodes = comparison.input.placement().members();
        double heaviest =
                nodes.list().stream().mapToDouble(Member::weight).max().orElse(0) / nodes.weight();
        double withOneDead = isPooled ? withAll - shares.getMax() : Math.min(simulated, withAll * (1 - heaviest));
        ProxyRules rules = comparison.input.group().rules();
        if (nodes.list().stream().anyMatch(node -> rules.failover(node.name()) == ProxyRules.Failover.NONE)) {
            withOneDead = 0;
        } else if (servers.size() == 1 && !rules.backups().isEmpty() && Double.isFinite(simulated)) {
            withOneDead = Math.min(withAll, simulated);
        }
        double peak = peak(scenario.arrivals(), rate) / rate;
        boolean overflows = !rules.backups().isEmpty()
                && servers.stream().anyMatch(each -> each.backend().limit() < Integer.MAX_VALUE);
        return new Headroom(withAll / peak, withOneDead / peak, peak, overflows || !comparison.pool.knowsCapacity());
    }

    /** Returns the requests per second of the period whose rate is highest beyond chance, or else the mean. */
    private static double peak(List<TimedRequest> arrivals, double mean) {
        double peak = mean;
        double proven = mean;
        for (int count = 50; count < arrivals.size(); count += count / 4) {
            for (int last = count; last < arrivals.size(); last++) {
                double rate = 1e9
                        * count
                        / Math.max(SUSTAINED_NANOS, (double) (arrivals.get(last).at()
                                - arrivals.get(last - count).at()));
                double atLeast = rate * (1 - 3.5 / Math.sqrt(count));
                if (atLeast > proven) {
                    proven = atLeast;
                    peak = rate;
                }
            }
        }
        return peak;
    }
}
