package dev.orrery.algorithms.proxy;

import dev.orrery.algorithms.proxy.ProxyMessage.Get;
import dev.orrery.algorithms.proxy.ProxyMessage.Served;
import dev.orrery.algorithms.proxy.ProxyMessage.Unavailable;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Response;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.util.List;
import java.util.Objects;

/** A client that sends each request once, to a random proxy. */
record ProxyClient(Host host, List<NodeId> proxies) implements Client {
    @Override
    public void invoke(Invocation invocation, long timeoutNanos, Completion completion) {
        List<Long> argument = invocation.value() instanceof List<?> numbers
                ? numbers.stream().map(Long.class::cast).toList()
                : List.of();
        Get request = new Get(Objects.toString(invocation.key(), ""), argument);
        host.request(host.random().pick(proxies), request, timeoutNanos, new Response() {
            @Override
            public void answered(Message answer) {
                if (answer instanceof Served served) {
                    completion.ok(served.argument());
                } else {
                    completion.fail(((Unavailable) answer).reason());
                }
            }

            @Override
            public void failed(Response.Failure failure) {
                completion.fail(
                        failure == Response.Failure.REFUSED
                                ? "a link refused the request"
                                : "no response before the timeout");
            }
        });
    }
}
