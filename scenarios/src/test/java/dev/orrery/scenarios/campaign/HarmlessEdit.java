package dev.orrery.scenarios.campaign;

import dev.orrery.scenarios.SystemSpec;
import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.ClusterHooks;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A change of a system's timing or random choices that fixes no bug. */
enum HarmlessEdit {
    /** Each server draws one more random number when it boots. */
    EXTRA_DRAW,
    /** Each server handles its first event 1 ms later. */
    LATER_START,
    /** Each handler of a server takes 20 us. */
    SLOWER_RESPONSE;

    SystemProvider applyTo(SystemProvider system) {
        return proxy(SystemProvider.class, system, (self, method, arguments) -> {
            Object result = method.invoke(system, arguments);
            return result instanceof Cluster cluster
                    ? applyTo(cluster)
                    : result instanceof SystemProvider other ? applyTo(other) : result;
        });
    }

    /** Returns a system that ignores its option {@code mutant}. */
    static SystemProvider withoutPlantedBug(SystemProvider system) {
        return proxy(SystemProvider.class, system, (self, method, arguments) -> {
            for (int i = 0; i < method.getParameterCount(); i++) {
                if (arguments[i] instanceof Options options) {
                    arguments[i] = new SystemSpec(system, List.of(new SystemSpec.Node("n1", null)), options)
                            .with("mutant", "none")
                            .options();
                }
            }
            Object result = method.invoke(system, arguments);
            return result instanceof SystemProvider other ? withoutPlantedBug(other) : result;
        });
    }

    private Cluster applyTo(Cluster cluster) {
        List<NodeId> servers = new ArrayList<>();
        Observer timing = new Observer() {
            @Override
            public void enters(Simulation simulation) {
                simulation.at(0, () -> servers.forEach(server -> delay(simulation, server)));
            }
        };
        return proxy(Cluster.class, cluster, (self, method, arguments) -> {
            if (method.getName().equals("server") && arguments[0] instanceof Host host) {
                servers.add(host.self());
                if (this == EXTRA_DRAW) {
                    host.random().next();
                }
            }
            return method.getName().equals("observer")
                    ? Observer.all(cluster.observer(), timing)
                    : method.invoke(cluster, arguments);
        });
    }

    private void delay(Simulation simulation, NodeId server) {
        if (this == LATER_START) {
            simulation.pause(server);
            simulation.at(1_000_000, () -> simulation.resume(server));
        } else if (this == SLOWER_RESPONSE) {
            simulation.slow(server, 20_000);
        }
    }

    private static <T> T proxy(Class<T> type, T target, InvocationHandler handler) {
        Class<?>[] withHooks = Stream.of(type, SystemHooks.class, ClusterHooks.class)
                .filter(each -> each.isInstance(target))
                .toArray(Class<?>[]::new);
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), withHooks, handler));
    }
}
