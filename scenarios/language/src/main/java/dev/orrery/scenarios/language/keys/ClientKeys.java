package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.ClientZones;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.sim.workload.Load;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/** Keys of {@code workload} for the place of the clients. */
final class ClientKeys {
    private static final String FAR_ZONES =
            "network: {distances: [{between: [a, b], latency: 20ms}]}\nworkload: {name: register, …}";

    private static final Key<WorkloadSpec, String> ZONE = Key.<WorkloadSpec, String>of(
                    "zone",
                    Scalars.NAME,
                    workload ->
                            isOne(workload.zones()) ? workload.zones().names().get(0) : null,
                    "The zone of all clients. They use this zone's distances to the servers, and a partition with"
                            + " the shape zone isolates them together with the zone. Server faults, such as kill, do"
                            + " not affect them.")
            .defaultDescription("no zone: `network.latency` applies to all client links")
            .examples("a", "b")
            .exampleFrame(FAR_ZONES)
            .provides((zone, scope) -> scope.provide(Facts.CLIENT_ZONES, List.of(zone)));

    private static final Key<WorkloadSpec, ClientZones> ZONES = Key.<WorkloadSpec, ClientZones>of(
                    "zones",
                    new ZonesForm("client", Load.MAX_CLIENTS),
                    workload -> workload.zones().equals(ClientZones.NONE) || isOne(workload.zones())
                            ? null
                            : workload.zones(),
                    "The zones of the clients. A list assigns zones round-robin, and a mapping gives the number of"
                            + " clients in each zone. Results are reported per zone.")
            .defaultDescription("the value of `zone`")
            .examples("[a, b]", "{a: 4, b: 2}")
            .exampleFrame(FAR_ZONES)
            .provides((zones, scope) -> {
                scope.provide(Facts.CLIENT_ZONES, zones.names());
                if (zones.total() > 0) {
                    scope.provide(Facts.CLIENTS, (int) zones.total());
                } else if (zones.names().size() > scope.known(Facts.CLIENTS).orElse(0)) {
                    scope.provide(Facts.CLIENTS, zones.names().size());
                }
            });

    private ClientKeys() {}

    /** Adds the keys and their rules to the mapping. */
    static void addTo(Shape<WorkloadSpec> shape) {
        shape.key(ZONE).key(ZONES).atMostOne(List.of(ZONE, ZONES)).rule(ClientKeys::checkNumber);
    }

    private static boolean isOne(ClientZones zones) {
        return zones.names().size() == 1 && zones.counts().isEmpty();
    }

    static ClientZones zones(Values values) {
        String zone = values.find(ZONE);
        ClientZones zones = values.find(ZONES);
        if (zone != null) {
            return new ClientZones(List.of(zone), List.of());
        }
        return zones == null ? ClientZones.NONE : zones;
    }

    /** Returns the number of clients: that of the zones, if they give it. */
    static int clients(Values values) {
        ClientZones zones = zones(values);
        return zones.total() > 0
                ? (int) zones.total()
                : Objects.requireNonNullElse(
                        values.find(LoadKeys.CLIENTS),
                        Math.max(Load.DEFAULT_CLIENTS, zones.names().size()));
    }

    private static void checkNumber(Values values, Scope scope) {
        ClientZones zones = values.find(ZONES);
        Integer clients = values.find(LoadKeys.CLIENTS);
        if (zones == null || clients == null) {
            return;
        }
        if (zones.total() > 0 && zones.total() != clients) {
            scope.problem(
                    ProblemCode.NOT_A_NUMBER,
                    values.at(ZONES),
                    "the zones have " + zones.total() + " clients in total, but 'clients' is " + clients
                            + ": correct one of them, or omit 'clients'");
        } else if (zones.total() == 0 && zones.names().size() > clients) {
            scope.problem(
                    ProblemCode.NOT_A_NUMBER,
                    values.at(ZONES),
                    "'clients' is " + clients + ", too few for " + zones.names().size()
                            + " zones: increase it, or list fewer zones");
        }
    }

    /**
     * Reports zones of clients that are probably misspelt: without a server, a distance or a fault, a zone has no effect.
     *
     * @param used the zones of servers, distances and faults
     */
    static void checkZones(WorkloadSpec workload, Collection<String> used, YamlNode at, Scope scope) {
        for (String zone : workload.zones().names()) {
            if (!used.contains(zone)) {
                scope.unknown(ProblemCode.UNKNOWN_ZONE, place(at), "zone", zone, used);
            }
        }
    }

    /** Returns the place of the zones in the workload. */
    private static YamlNode place(YamlNode workload) {
        YamlNode zone = workload.at(ZONE.name());
        return zone != null ? zone : Objects.requireNonNullElse(workload.at(ZONES.name()), workload);
    }
}
