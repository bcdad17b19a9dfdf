package dev.orrery.real;

import dev.orrery.sim.system.Option;
import dev.orrery.supervisor.NativeProgram;
import dev.orrery.tcp.Tcp;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The configuration of the etcd members of a deployment. */
final class EtcdServers {
    static final List<String> ROLES = List.of("leader", "follower", "candidate");

    private static final Option<String> SERVER =
            Option.text("server", "etcd", "Name or path of the server's executable.");
    private static final Option<String> FLAGS = Option.lines(
            "flags", "Further arguments for each server, separated by spaces, such as --election-timeout=500.");

    static final List<Option<?>> OPTIONS = List.of(SERVER, FLAGS, Deployment.ENDPOINTS, Deployment.HASH_CALLS);

    private EtcdServers() {}

    /** Returns what is wrong with the options, or null. */
    static @Nullable String problem(Deployment deployment) {
        return deployment.members.isEmpty()
                        && !(deployment.get(FLAGS).isEmpty()
                                && deployment.get(SERVER).equals(SERVER.initial()))
                ? "server and flags have no effect, because each node has a command"
                : deployment.problem();
    }

    static Deployment.Programs programs(Deployment deployment) {
        List<String> arguments = new ArrayList<>(List.of(
                "--name={self}",
                "--data-dir=/data/etcd",
                "--listen-client-urls=http://0.0.0.0:2379",
                "--advertise-client-urls=http://{address}:2379",
                "--listen-peer-urls=http://0.0.0.0:2380",
                "--initial-advertise-peer-urls=http://{address}:2380",
                deployment.members.stream()
                        .map(member -> member + "=http://" + Tcp.hostAddress(member) + ":2380")
                        .collect(Collectors.joining(",", "--initial-cluster=", ""))));

        Stream.of(deployment.get(FLAGS).split("\\s+", -1))
                .filter(word -> !word.isEmpty())
                .forEach(arguments::add);
        return deployment.programs(
                member -> NativeProgram.command(deployment.get(SERVER), arguments.toArray(String[]::new)),
                (node, program) -> program.role("leader", "became leader at term")
                        .role("follower", "became follower at term")
                        .role("candidate", "became candidate at term"));
    }
}
