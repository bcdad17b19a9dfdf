package dev.orrery.algorithms.proxy;

import dev.orrery.algorithms.proxy.ProxyMessage.Get;
import dev.orrery.algorithms.proxy.ProxyMessage.Served;
import dev.orrery.algorithms.proxy.ProxyMessage.Unavailable;
import dev.orrery.sim.driver.Call;
import dev.orrery.sim.driver.Driver;
import dev.orrery.sim.driver.Endpoints;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.time.Durations;
import java.util.List;
import java.util.Objects;

/** A client that sends each request to a random proxy, and fails over after a refusal. It retries other failures only with a retry policy. */
final class ProxyClient implements Client {
    private final Host host;
    private final Driver driver;
    private final Endpoints proxies;

    ProxyClient(Host host, Driver driver, List<NodeId> proxies) {
        this.host = host;
        this.driver = driver;
        this.proxies = new Endpoints(host, driver, () -> proxies, Long.MAX_VALUE, 0);
    }

    @Override
    public void invoke(Invocation invocation, long timeoutNanos, Completion completion) {
        List<Long> argument = invocation.value() instanceof List<?> numbers
                ? numbers.stream().map(Long.class::cast).toList()
                : List.of();
        boolean isRepeatable = driver.hasRetryPolicy() || driver.hedging() != null;
        driver.begin();
        new Call(proxies, Durations.plus(host.clock().monotonic(), timeoutNanos), isRepeatable) {
            @Override
            protected Message message() {
                return new Get(Objects.toString(invocation.key(), ""), argument);
            }

            @Override
            protected boolean accept(Message answer) {
                if (answer instanceof Served served) {
                    completion.ok(served.argument());
                }
                return answer instanceof Served;
            }

            @Override
            protected void rejected(Message answer) {
                retry(((Unavailable) answer).reason());
            }

            @Override
            protected boolean persists() {
                return driver.hasRetryPolicy();
            }

            @Override
            protected void failed(String why, boolean isUnknown) {
                completion.fail(why);
            }
        }.send();
    }
}
