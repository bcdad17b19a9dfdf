package dev.orrery.real;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Binary;
import dev.orrery.sim.system.NativeSystem;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.supervisor.NativeProgram;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The nodes of a scenario, and the programs that they run. A node without a command is a member, and runs the system's own server. */
final class Deployment {
    static final Option<List<String>> ENDPOINTS = Option.several(
            Option.text(
                    "endpoints",
                    "",
                    "Nodes to which clients connect. By default, these are the nodes without a command, or all nodes if each has a command."),
            "");

    static final Option<Boolean> HASH_CALLS = Option.flag(
            "hash-calls",
            false,
            "Whether the digest covers all intercepted system calls. Use it to find where two runs of one seed differ.");

    /** The faults that corrupt a disk, and those that need commands which the servers do not get. */
    private static final List<String> INTOLERABLE = List.of(
            "disk-ignored-sync",
            "disk-bit-rot",
            "disk-misdirected",
            "add-node",
            "remove-node",
            "replace-node",
            "transfer-leadership");

    final List<NodeId> nodes;
    final List<NodeId> members;
    private final List<NativeSystem.Node> specified;
    private final Options options;

    /** Creates a deployment of the first nodes of a scenario. Without specifications, all nodes are members. */
    Deployment(List<NodeId> nodes, List<NativeSystem.Node> specified, Options options) {
        this.nodes = nodes;
        this.options = options;
        this.specified = nodes.stream()
                .map(node -> node.index() >= specified.size()
                        ? new NativeSystem.Node(node.name(), null, Collections.emptyMap())
                        : specified.get(node.index()))
                .toList();
        members = nodes.stream()
                .filter(node -> this.specified.get(node.index()).command() == null)
                .toList();
    }

    /** Creates a deployment for validation, when only the number of nodes may be known. */
    static Deployment of(int count, List<NativeSystem.Node> specified, Options options) {
        List<NodeId> nodes = IntStream.range(0, count)
                .mapToObj(index -> new NodeId(
                        index,
                        specified.isEmpty()
                                ? "n" + (index + 1)
                                : specified.get(index).name()))
                .toList();
        return new Deployment(nodes, specified, options);
    }

    /** Returns this deployment with further members, which run as the cluster's first services. */
    Deployment withServices(List<String> names) {
        List<NodeId> all = new ArrayList<>(nodes);
        names.forEach(name -> all.add(new NodeId(all.size(), name)));
        return new Deployment(all, specified, options);
    }

    static boolean tolerates(String fault) {
        return !INTOLERABLE.contains(fault);
    }

    <T> T get(Option<T> option) {
        return options.get(option);
    }

    private List<String> endpointNames() {
        return get(ENDPOINTS).stream().filter(name -> !name.isEmpty()).toList();
    }

    /** Returns the nodes to which clients connect, given the system's choice among its members. */
    List<NodeId> endpoints(List<NodeId> usual) {
        if (endpointNames().isEmpty()) {
            return members.isEmpty() ? nodes : usual;
        }
        return endpointNames().stream()
                .flatMap(name -> nodes.stream().filter(node -> node.name().equals(name)))
                .toList();
    }

    /** Returns what is wrong with the endpoints or the files, or null. */
    @Nullable
    String problem() {
        Stream<String> endpoints = endpointNames().stream()
                .filter(name -> nodes.stream().noneMatch(node -> node.name().equals(name)))
                .map(name -> "endpoints has the unknown node '" + name + "': choose from " + nodes);
        Stream<String> files = specified.stream()
                .flatMap(node -> node.files().keySet().stream())
                .flatMap(path -> Stream.ofNullable(NativeSystem.problemWithFile(path)));
        return Stream.concat(endpoints, files).findFirst().orElse(null);
    }

    /**
     * Returns the program of each node.
     *
     * @param server returns the system's server for a member
     * @param roles adds the system's roles to a node's command
     * @throws SetupException if a program is not installed, or this machine cannot run it
     */
    Programs programs(Function<NodeId, NativeProgram> server, BiFunction<NodeId, NativeProgram, NativeProgram> roles) {
        List<NativeProgram> programs = new ArrayList<>();
        for (NodeId node : nodes) {
            NativeSystem.Node own = specified.get(node.index());
            NativeProgram program =
                    roles.apply(node, own.command() == null ? server.apply(node) : shell(own.command(), own.files()));
            for (Map.Entry<String, String> file : own.files().entrySet()) {
                program = program.file(file.getKey(), file.getValue());
            }
            programs.add(get(HASH_CALLS) ? program.hashingCalls() : program);
        }
        return new Programs(nodes, programs);
    }

    private static NativeProgram shell(String command, Map<String, String> files) {
        // A script among the node's own files is not looked up on this machine.
        String first = command.strip().split("\\s", 2)[0].replaceFirst("^(\\./|/data/)", "");
        return NativeProgram.shell(
                files.containsKey(first) && command.matches("[^;&|]*") ? "exec " + command : command);
    }

    /** The programs of the nodes, in the same order. */
    record Programs(List<NodeId> nodes, List<NativeProgram> programs) {
        Process start(Host host) {
            return programs.get(host.self().index()).create(host, nodes);
        }

        List<Binary> binaries() {
            return programs.stream()
                    .flatMap(program -> program.binaries().stream())
                    .distinct()
                    .toList();
        }
    }
}
