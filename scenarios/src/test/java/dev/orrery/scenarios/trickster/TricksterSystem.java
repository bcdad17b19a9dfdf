package dev.orrery.scenarios.trickster;

import dev.orrery.sim.check.Check;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemProvider;
import java.util.List;

/** A system whose first server breaks the rule that the option {@code trick} selects, and never replies. With the tricks {@code random-…}, clients make up their responses. */
public final class TricksterSystem implements SystemProvider {
    private static final Option<String> TRICK = Option.choice(
            "trick",
            "none",
            List.of(
                    "none",
                    "throw",
                    "assert",
                    "link",
                    "link-at-start",
                    "initialize",
                    "lack",
                    "recurse",
                    "spin",
                    "thread",
                    "remember",
                    "random-response",
                    "random-metric"),
            "The rule to break.");

    @Override
    public String name() {
        return "trickster";
    }

    @Override
    public String description() {
        return "Breaks rules for systems.";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(TRICK);
    }

    @Override
    public List<String> operations() {
        return List.of("read");
    }

    @Override
    public List<String> roles() {
        return List.of();
    }

    @Override
    public List<EventType> events() {
        return List.of();
    }

    @Override
    public List<Check> checks() {
        return List.of();
    }

    @Override
    public Cluster cluster(List<NodeId> servers, Options options) {
        return new Cluster() {
            @Override
            public Process server(Host host) {
                return new Trickster(host, options.get(TRICK));
            }

            @Override
            public Client client(Host host) {
                return (invocation, timeoutNanos, completion) -> {
                    host.send(servers.get(0), new Question());
                    if (options.get(TRICK).startsWith("random-")) {
                        boolean isRandom = options.get(TRICK).equals("random-response");
                        host.after(
                                "respond", 1, () -> completion.ok(isRandom ? Trickster.ASKED.incrementAndGet() : null));
                        return;
                    }
                    host.after("give-up", timeoutNanos, () -> completion.fail("no answer"));
                };
            }
        };
    }
}
