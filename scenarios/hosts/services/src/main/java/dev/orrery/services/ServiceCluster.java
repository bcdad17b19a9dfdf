package dev.orrery.services;

import dev.orrery.reports.text.SqlScript;
import dev.orrery.scenarios.Secrets;
import dev.orrery.scenarios.run.play.RunKind;
import dev.orrery.scenarios.run.play.RunSetup;
import dev.orrery.sim.history.UrlSecrets;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.Roles;
import dev.orrery.sim.service.Service;
import dev.orrery.sim.service.ServiceHost;
import dev.orrery.sim.system.Binary;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.ClusterHooks;
import dev.orrery.sim.system.SetupException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The programs of one run of a {@link ServiceSystem}. */
final class ServiceCluster implements Cluster, ClusterHooks, RunKind.Source {

    private final Map<String, ServiceHost.Launcher> launchers = new LinkedHashMap<>();
    private final Map<String, String> replicas = new TreeMap<>();

    /** The test's commands. Each boot of its node runs the next command. */
    private final List<ServiceHost.Launcher> commands = new ArrayList<>();

    private final List<NodeId> nodes = new ArrayList<>();
    private final Map<NodeId, ServiceHost.Boot> boots = new TreeMap<>();
    private final Secrets secrets;

    /** The original of each line that the filter has changed. */
    private final Map<String, String> originals = new TreeMap<>();

    private int nextCommand;
    private final boolean isOneGroup;

    ServiceCluster(ServiceSystem system) {
        List<Service> led = system.services().values().stream()
                .filter(service -> Roles.LEADERS.stream().anyMatch(service.roles()::containsKey))
                .toList();
        isOneGroup = led.size() == 1 || led.stream().allMatch(service -> service.replicas() == 1);
        secrets = system.secrets();
        ServiceHost host = ServiceSystem.host();
        system.services().forEach((name, service) -> {
            ServiceHost.Launcher launcher = prepare(
                    "services." + name,
                    () -> host.service(service, system.directory(), ServiceCluster::sql, this::filter));
            for (String node : service.nodes(name)) {
                launchers.put(node, launcher);
                if (service.replicas() > 1) {
                    replicas.put(node, name);
                }
            }
        });
        ServiceSystem.TestSpec test = system.test();
        Stream.of(test.run(), test.verify())
                .filter(Objects::nonNull)
                .forEach(command -> commands.add(
                        prepare("test", () -> host.test(command, test.inputs(), system.directory(), this::filter))));
    }

    /** Hides the secrets in a printed line. Orrery's own remarks keep their words. */
    private String filter(String line) {
        int quotation = line.startsWith(ServiceHost.FAILED_COMMAND) ? ServiceHost.FAILED_COMMAND.length() : 0;
        String shown = UrlSecrets.hide(
                secrets.hide(line, line.endsWith(ServiceHost.REFUSED_CALL) ? line.length() : quotation));
        if (!shown.equals(line)) {
            originals.put(shown, line);
        }
        return shown;
    }

    /** Returns a line as its program printed it, for a check. It must not become output. */
    String original(String line) {
        return originals.getOrDefault(line, line);
    }

    Secrets secrets() {
        return secrets;
    }

    private static ServiceHost.Launcher prepare(String key, Supplier<ServiceHost.Launcher> preparation) {
        try {
            return preparation.get();
        } catch (SetupException failed) {
            throw new SetupException(key + ": " + failed.getMessage(), failed.isUnsupported());
        }
    }

    private static String sql(String file) {
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            return SqlScript.read(in);
        } catch (IOException unreadable) {
            throw new SetupException(
                    "cannot read " + file + ": " + unreadable.getMessage(), /* isUnsupported= */ false);
        }
    }

    @Override
    public RunKind kind(RunSetup setup) {
        return new ServiceRun(setup, this);
    }

    @Override
    public Process server(Host host) {
        if (!nodes.contains(host.self())) {
            nodes.add(host.self());
        }
        ServiceHost.Launcher service = launchers.get(host.self().name());
        ServiceHost.Boot boot = (service == null ? commands.get(nextCommand++) : service).boot(host, nodes, replicas);
        boots.put(host.self(), boot);
        return boot.process();
    }

    /** Returns the latest boot of a node. */
    ServiceHost.Boot boot(NodeId node) {
        return Objects.requireNonNull(boots.get(node));
    }

    @Override
    public Client client(Host host) {
        throw new IllegalStateException("services have no built-in clients");
    }

    /** Returns each node as its own group. No node is known to be redundant, so by default a nemesis corrupts no disk. */
    @Override
    public List<List<NodeId>> electorates() {
        return nodes.stream()
                .filter(node -> launchers.containsKey(node.name()))
                .map(node -> List.of(node))
                .toList();
    }

    @Override
    public List<Binary> binaries() {
        return Stream.concat(launchers.values().stream(), commands.stream())
                .flatMap(launcher -> launcher.binaries().stream())
                .distinct()
                .toList();
    }

    /** Returns whether all nodes that can lead form one cluster: the replicas of one service, or services without replicas. */
    @Override
    public boolean isOneGroup() {
        return isOneGroup;
    }
}
