package dev.orrery.scenarios.defaults;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.disk.Disk;
import dev.orrery.sim.node.Clock;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.ClusterHooks;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A run, and what its nodes saw: messages, timers, crashes, wall clocks and disks. It uses none of the counters from which Orrery decides
 * whether a fault had an effect.
 */
record NodeViews(FinishedRun run, List<String> seen) {
    private static final Pattern SEEN =
            Pattern.compile("\"t\":\\d+,\"n\":\"[^\"]+\",\"k\":\"(send|recv|timer.fire|crash|restart)\"");

    static NodeViews of(Scenario scenario, long seed) {
        List<String> seen = new ArrayList<>();
        Simulation[] simulation = new Simulation[1];
        Observer start = new Observer() {
            @Override
            public void enters(Simulation entered) {
                simulation[0] = entered;
            }
        };
        SystemSpec system = scenario.system();
        SystemProvider watched = (SystemProvider)
                watch(SystemProvider.class, system.provider(), what -> seen.add(simulation[0].now() + what));
        ByteArrayOutputStream trace = new ByteArrayOutputStream();
        FinishedRun run = Runs.run(
                Subject.of(scenario.withSystem(new SystemSpec(watched, system.nodes(), system.options())), ""),
                new Seed(seed),
                RunOptions.LEAN
                        .runsOn(false)
                        .keepGoing(true)
                        .observer(start)
                        .recording(new Recording.Stream(trace, false, false)));
        SEEN.matcher(trace.toString(StandardCharsets.UTF_8)).results().forEach(event -> seen.add(event.group()));
        return new NodeViews(run, seen);
    }

    /** Wraps each object on the way from a provider to the clocks and disk callbacks of its processes. */
    private static Object watch(Class<?> type, Object target, Consumer<String> seen) {
        if (!List.of(
                        SystemProvider.class,
                        Cluster.class,
                        Host.class,
                        Clock.class,
                        Disk.class,
                        Disk.Done.class,
                        Disk.Read.class)
                .contains(type)) {
            return target;
        }
        Class<?>[] withHooks = Stream.of(type, SystemHooks.class, ClusterHooks.class)
                .filter(each -> each.isInstance(target))
                .toArray(Class<?>[]::new);
        return Proxy.newProxyInstance(type.getClassLoader(), withHooks, (proxy, method, arguments) -> {
            for (int i = 0; i < method.getParameterCount(); i++) {
                arguments[i] = watch(method.getParameterTypes()[i], arguments[i], seen);
            }
            Object result = method.invoke(target, arguments);
            if (type == Clock.class || type == Disk.Done.class || type == Disk.Read.class) {
                seen.accept(Arrays.deepToString(arguments) + result);
            }
            return watch(method.getReturnType(), result, seen);
        });
    }
}
